// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

// Package acceptance runs the real tofu or terraform, with the built provider, against a real service.
package acceptance

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/ferrohsm/ferrohsm/sdk/go/ferrohsm"
)

const requiredProvider = `terraform {
  required_providers {
    ferrohsm = { source = "ferrohsm.invalid/ferrohsm/ferrohsm" }
  }
}
`

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// A workspace is a folder with a configuration, and a label that no other test uses.
type workspace struct {
	*testing.T
	folder string
	label  string
	hsm    *ferrohsm.Client
}

func newWorkspace(t *testing.T) *workspace {
	if os.Getenv("FERROHSM_TEST_PROGRAM") == "" {
		t.Skip("needs a service and OpenTofu: run `make test`")
	}
	t.Parallel()
	w := &workspace{t, t.TempDir(), "tf-" + strings.ToLower(rand.Text()), must(ferrohsm.New(ferrohsm.FromEnv()))}
	// Without a block "direct", nothing is fetched from a registry.
	w.write("cli.tfrc", fmt.Sprintf("disable_checkpoint = true\nprovider_installation {\n filesystem_mirror { path = %q }\n}\n", os.Getenv("FERROHSM_TEST_PLUGINS")))
	w.configure("")
	w.run(0, "init")
	return w
}

func (w *workspace) write(name, text string) {
	check(os.WriteFile(filepath.Join(w.folder, name), []byte(text), 0o600))
}

// configure writes the configuration, with the workspace's label for LABEL.
func (w *workspace) configure(text string) {
	if !strings.Contains(text, "required_providers") {
		text = requiredProvider + text
	}
	w.write("main.tf", strings.ReplaceAll(text, "LABEL", w.label))
}

// keyWith returns a key resource with these lines.
func keyWith(lines ...string) string {
	return "resource \"ferrohsm_key\" \"k\" {\n" + strings.Join(lines, "\n") + "\n}\n"
}

func (w *workspace) command(arguments ...string) *exec.Cmd {
	command := exec.CommandContext(w.Context(), os.Getenv("FERROHSM_TEST_PROGRAM"), arguments...)
	command.Dir = w.folder
	command.Env = append(os.Environ(), "CHECKPOINT_DISABLE=1", "TF_INPUT=0", "TF_CLI_ARGS=-no-color", "TF_CLI_CONFIG_FILE="+filepath.Join(w.folder, "cli.tfrc"))
	return command
}

// run returns the output on one line, since errors are wrapped.
func (w *workspace) run(exit int, arguments ...string) string {
	w.Helper()
	command := w.command(arguments...)
	output, err := command.CombinedOutput()
	if command.ProcessState.ExitCode() != exit {
		w.Fatalf("%v: %v, want exit code %d\n%s", arguments, err, exit, output)
	}
	return strings.Join(strings.Fields(string(output)), " ")
}

func (w *workspace) apply(text string) string {
	w.Helper()
	w.configure(text)
	return w.run(0, "apply", "-auto-approve")
}

func (w *workspace) wantNoChanges() {
	w.Helper()
	w.run(0, "plan", "-detailed-exitcode")
}

func (w *workspace) want(output string, parts ...string) {
	w.Helper()
	for _, part := range parts {
		if !strings.Contains(output, part) {
			w.Fatalf("%q is not in: %s", part, output)
		}
	}
}

func (w *workspace) state() string {
	var compact bytes.Buffer
	check(json.Compact(&compact, must(os.ReadFile(filepath.Join(w.folder, "terraform.tfstate")))))
	return compact.String()
}

func (w *workspace) info() *ferrohsm.KeyInfo { return must(w.hsm.KeyInfo(w.Context(), w.label)) }

var link = regexp.MustCompile(`/#/requests/([0-9a-f-]{36})`)

func (w *workspace) requestIn(output string) string {
	w.Helper()
	w.want(output, "/#/requests/")
	return link.FindStringSubmatch(output)[1]
}

// vote is "approve", as two people, or "deny".
func (w *workspace) vote(verdict, request string) {
	w.Helper()
	response := must(http.Post(os.Getenv("FERROHSM_TEST_CONTROL")+"/"+verdict+"/"+request, "", nil))
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		w.Fatalf("%s", must(io.ReadAll(response.Body)))
	}
}

// approved completes a change that somebody makes without Terraform.
func (w *workspace) approved(err error) {
	if waiting, ok := errors.AsType[*ferrohsm.ApprovalRequired](err); ok {
		w.vote("approve", waiting.Request)
		_, err = waiting.Result(w.Context())
	}
	check(err)
}

// example returns the Terraform blocks of some pages.
func example(folder string, pages ...string) string {
	text := ""
	for _, page := range pages {
		for _, block := range regexp.MustCompile("(?s)```terraform\n(.*?)```").FindAllSubmatch(must(os.ReadFile(filepath.Join(folder, page))), -1) {
			text += string(block[1])
		}
	}
	return text
}
