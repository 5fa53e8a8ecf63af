# shellcheck shell=bash
# Sourced by mvnw and the scripts of this folder: finds the JDK and builds what is older than its sources.
# Sets root, the checkout. The caller's name stands in front of messages.

root=$(cd -P -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")/../.." && pwd)

say() {
  echo "$(basename -- "$0"): $*" >&2
}

fail() {
  say "$@"
  exit 1
}

# Pekko 1.7 needs sun.misc.Unsafe, which the JDKs after 25 take away.
is_jdk_25() {
  [[ -x "$1/bin/java" && -r "$1/release" ]] && grep -q '^JAVA_VERSION="25[".]' "$1/release"
}

find_jdk() {
  local candidate java cache=${HOME:-/nonexistent}/.m2/discovered-jdk-toolchains-cache.xml
  if [[ -n "${COFFER_JAVA_HOME:-}" ]]; then
    is_jdk_25 "$COFFER_JAVA_HOME" || fail "COFFER_JAVA_HOME is not a JDK 25: $COFFER_JAVA_HOME"
    echo "$COFFER_JAVA_HOME"
    return
  fi
  while read -r candidate; do
    if [[ -n "$candidate" ]] && is_jdk_25 "$candidate"; then
      echo "$candidate"
      return
    fi
  done < <(
    echo "${JAVA_HOME:-}"
    java=$(command -v java) && dirname -- "$(dirname -- "$(readlink -f -- "$java")")"
    printf '%s\n' /usr/lib/jvm/*25*
    # On macOS, the java on the PATH only passes its arguments on to a JDK.
    [[ ! -x /usr/libexec/java_home ]] || /usr/libexec/java_home -v 25 2> /dev/null
    [[ -r "$cache" ]] && sed -n 's|.*<jdkHome>\(.*\)</jdkHome>.*|\1|p' "$cache"
  )
  fail "no JDK 25 found; install one, or set COFFER_JAVA_HOME"
}

# Maven itself runs on the JDK 25. On another one it could not lint, and would run the tests in one JVM, not in two.
find_build_jdk() {
  local jdk
  jdk=$(find_jdk) || exit
  [[ -x "$jdk/bin/javac" ]] || fail "$jdk has no compiler; install the whole JDK 25, or set COFFER_JAVA_HOME"
  echo "$jdk"
}

# is_built MARK MODULE...: whether the mark exists and no source of the modules, or of those in their folders, is newer.
is_built() {
  local mark=$1 module source newer sources=("$root/pom.xml")
  shift
  [[ -e "$mark" ]] || return 1
  for module in "$@"; do
    for source in "$root/$module"/{,*/}{pom.xml,src/main}; do
      [[ ! -e "$source" ]] || sources+=("$source")
    done
  done
  newer=$(find "${sources[@]}" -newer "$mark" -print -quit)
  [[ -z "$newer" ]]
}

# build MODULE [MAVEN ARGUMENT...]: builds a module and those that it needs, without tests; by default up to the phase package.
# It shows the steps on standard error, and keeps Maven's output in target/build.log.
build() {
  local module=$1 log=$root/target/build.log
  shift
  mkdir -p "$root/target"
  say "building $module; the first build also downloads libraries (log: $log)"
  trap 'say "the build was interrupted"; exit 130' INT
  if ! (
    set -o pipefail
    cd "$root" && maven -B -Dstyle.color=never -DskipTests -pl "$module" -am "${@:-package}" < /dev/null 2>&1 | tee "$log" | show_steps
  ); then
    grep -m 20 -E '^\[(ERROR|WARNING)] .' "$log" >&2 || tail -n 20 "$log" >&2
    fail "the build failed; see $log"
  fi
  trap - INT
}

show_steps() {
  local line module='' began=$SECONDS step
  while IFS= read -r line; do
    step=
    if [[ "$line" =~ \ @\ ([a-z-]+)\ ---$ ]]; then
      module=${BASH_REMATCH[1]}
      [[ "$line" != *"copy-dependencies (lib)"* ]] || step="collecting the libraries of $module"
    elif [[ "$line" =~ ^\[INFO]\ Compiling\ ([0-9]+) ]]; then
      step="compiling $module (${BASH_REMATCH[1]} files)"
    elif [[ "$line" == "prepare: "* ]]; then
      step=${line#prepare: }
    elif [[ "$line" == *"BUILD SUCCESS" ]]; then
      step=built
    fi
    [[ -z "$step" ]] || say "$(printf '%4d s  %s' $((SECONDS - began)) "$step")"
  done
}

# The caller has opened target/build.lock as descriptor 9.
await_build_lock() {
  lock_build --nonblock || { say "waiting for another build of this checkout" && lock_build; }
}

# lock_build [--nonblock]: macOS has no flock, so Perl makes the same system call there. The lock lasts until descriptor 9 is closed.
lock_build() {
  if command -v flock > /dev/null; then
    flock "$@" 9
  else
    # shellcheck disable=SC2016 # the variables are Perl's
    perl -MFcntl=:flock -e 'open(my $file, ">&=", 9) or die $!; exit !flock($file, LOCK_EX | (@ARGV ? LOCK_NB : 0))' -- "$@"
  fi
}

# build_once MARK "SOURCE MODULE..." ARGUMENT...: runs build with the arguments, unless the mark is newer than those modules.
# A second command in the same checkout waits for the first one's build.
build_once() {
  local mark=$1 sources
  read -r -a sources <<< "$2"
  ! is_built "$mark" "${sources[@]}" || return 0
  mkdir -p "$root/target"
  {
    await_build_lock
    ! is_built "$mark" "${sources[@]}" || return 0
    # Sources that are changed from now on are newer than this build.
    touch "$root/target/build.began"
    build "${@:3}"
    touch -r "$root/target/build.began" "$mark"
  } 9> "$root/target/build.lock"
}

# Without the ahead-of-time cache, which would more than double the wait for a first start.
build_node() {
  if [[ "${COFFER_BUILD:-}" == never ]]; then
    [[ -d "$root/node/target/lib" ]] || fail "nothing is built yet, and COFFER_BUILD is never"
    return
  fi
  build_once "$root/node/target/lib/.complete" "kms-actor http-api node" node "-Dtrain=${COFFER_TRAIN:-false}" package
}

# Without the cache, nine nodes on two cores take longer to start than the training does.
train_node_once() {
  [[ "${COFFER_BUILD:-}" == never || "${COFFER_TRAIN:-}" == false || -e "$root/node/target/trained" ]] || "$root/deploy/bin/prepare"
}

# The installed Maven if it is new enough, or else the checkout's wrapper, which fetches one at its first run.
maven() {
  local jdk command=$root/mvnw
  jdk=$(find_build_jdk) || exit
  [[ "$(JAVA_HOME=$jdk mvn --version 2>&1)" != *"Apache Maven 3."[1-9][0-9].* ]] || command=mvn
  JAVA_HOME=$jdk "$command" "$@"
}
