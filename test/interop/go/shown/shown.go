// Package shown prints a client's results as name=value lines, which the test checks.
package shown

import (
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
)

// Reading counts records, and checks the order per key and the header of each record.
type Reading struct {
	last     map[string]int
	Count    int
	disorder bool
}

func (reading *Reading) Add(key, value, header []byte) {
	index, err := strconv.Atoi(strings.TrimPrefix(string(value), "value"))
	Check(err)
	if reading.last == nil {
		reading.last = map[string]int{}
	}
	before, seen := reading.last[string(key)]
	if seen && index <= before || string(header) != strconv.Itoa(index) {
		reading.disorder = true
	}
	reading.last[string(key)] = index
	reading.Count++
}

func (reading *Reading) Print() {
	fmt.Printf("read=%d\nordered=%t\n", reading.Count, !reading.disorder)
}

// Version prints which version of a module this program was built with.
func Version(module string) {
	build, _ := debug.ReadBuildInfo()
	for _, dependency := range build.Deps {
		if dependency.Path == module {
			fmt.Printf("version=%s\n", strings.TrimPrefix(dependency.Version, "v"))
		}
	}
}

// Check exits the program if there is an error.
func Check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
