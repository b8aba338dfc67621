// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

// Seals or unseals standard input with OpenBao's KMIP wrapper. After "seal" or "unseal", the arguments are its settings: NAME=VALUE.
package main

import (
	"context"
	"encoding/json"
	"io"
	"log"
	"os"
	"strings"

	wrapping "github.com/openbao/go-kms-wrapping/v2"
	kmip "github.com/openbao/go-kms-wrapping/wrappers/kmip/v2"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	settings := map[string]string{}
	for _, argument := range os.Args[2:] {
		name, value, _ := strings.Cut(argument, "=")
		settings[name] = value
	}
	wrapper := kmip.NewWrapper()
	must(wrapper.SetConfig(ctx, wrapping.WithConfigMap(settings)))
	input := must(io.ReadAll(os.Stdin))
	if os.Args[1] == "seal" {
		must(os.Stdout.Write(must(json.Marshal(must(wrapper.Encrypt(ctx, input))))))
		return
	}
	var blob wrapping.BlobInfo
	if err := json.Unmarshal(input, &blob); err != nil {
		log.Fatal(err)
	}
	must(os.Stdout.Write(must(wrapper.Decrypt(ctx, &blob))))
}
