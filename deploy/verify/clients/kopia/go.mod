module coffer/clients/kopia

go 1.27

tool github.com/kopia/kopia

require github.com/kopia/kopia v0.21.1
