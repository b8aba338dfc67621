// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

// linearizable FILE: checks a history of keys that were created, used and destroyed.
package main

import (
	"encoding/json"
	"log"
	"math"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

type call struct {
	Operation, Key, Result string
	Call, Return           int64
}

// The state is whether the key exists.
var model = porcupine.Model{
	Init: func() any { return false },
	Step: func(state, input, _ any) (bool, any) {
		exists, c := state.(bool), input.(call)
		if c.Operation == "create" {
			return !exists, true
		}
		return c.Result == "unknown" || exists == (c.Result == "ok"), exists && c.Operation == "use"
	},
}

func linearizable(calls []call) bool {
	var history []porcupine.Operation
	for _, c := range calls {
		if c.Result == "unknown" {
			if c.Operation == "use" {
				continue
			}
			// It may take effect at any later time, or after everything else, which is the same as never.
			c.Return = math.MaxInt64
		}
		history = append(history, porcupine.Operation{Input: c, Call: c.Call, Return: c.Return})
	}
	return porcupine.CheckOperationsTimeout(model, history, time.Minute) == porcupine.Ok
}

func main() {
	created := call{"create", "", "ok", 1, 2}
	if linearizable([]call{created, {"use", "", "absent", 3, 4}}) ||
		linearizable([]call{created, {"destroy", "", "ok", 3, 4}, {"use", "", "ok", 5, 6}}) {
		log.Fatal("the model accepts a lost key, or the use of a destroyed one")
	}
	var calls []call
	text, err := os.ReadFile(os.Args[1])
	if err == nil {
		err = json.Unmarshal(text, &calls)
	}
	if err != nil {
		log.Fatal(err)
	}
	byKey := map[string][]call{}
	for _, c := range calls {
		byKey[c.Key] = append(byKey[c.Key], c)
	}
	for key, history := range byKey {
		if !linearizable(history) {
			log.Fatalf("found no linearization for %s: %v", key, history)
		}
	}
}
