// The steps with files of each size for sessions in Go, whose installations copy this file.
package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
)

// roundTrips uploads each sample from its file, and from a stream whose length is given as -1, and verifies what was stored.
func roundTrips(upload func(key string, body io.Reader, length int64) error, verify func(key string, expected []byte) error) {
	folder := os.Getenv("SAMPLES")
	samples, err := os.ReadDir(folder)
	if err != nil {
		panic(err)
	}
	for _, sample := range samples {
		for _, source := range []string{"file", "stream"} {
			step(fmt.Sprintf("upload of a %s, %s bytes", source, sample.Name()), func() error {
				path, key := filepath.Join(folder, sample.Name()), source+"/"+sample.Name()
				expected, err := os.ReadFile(path)
				if err != nil {
					return err
				}
				file, err := os.Open(path)
				if err != nil {
					return err
				}
				defer file.Close()
				if source == "file" {
					err = upload(key, file, int64(len(expected)))
				} else {
					err = upload(key, io.MultiReader(file), -1)
				}
				if err != nil {
					return err
				}
				return verify(key, expected)
			})
		}
	}
}
