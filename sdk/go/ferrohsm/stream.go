// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

package ferrohsm

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"slices"
	"sync/atomic"
)

// EncryptStream encrypts any amount of data in constant memory. It makes a random file key, encrypts that with the
// newest version of this key, and does the rest locally. The other SDKs and `ferrohsm key decrypt` read the result.
// The associated data can be nil. It is not stored, and decrypting needs the same.
//
// If the error is [*ApprovalRequired], nothing has been read or written, and [ApprovalRequired.Result] does the work.
func (k *Key) EncryptStream(ctx context.Context, dst io.Writer, src io.Reader, associatedData []byte) error {
	fileKey := make([]byte, fileKeySize)
	rand.Read(fileKey)
	var begun atomic.Bool
	_, err := k.encrypt(ctx, fileKey, associatedData, func(ctx context.Context, method string, c ciphertext) ([]byte, error) {
		if begun.Swap(true) { // A second pass would use the file key's nonces again.
			return nil, errStreamUsed()
		}
		defer clear(fileKey)
		header, err := writeHeader(dst, method, c)
		if err != nil {
			return nil, err
		}
		return nil, sealSegments(ctx, dst, src, fileKey, header)
	})
	return err
}

// DecryptStream decrypts what [Key.EncryptStream] or `ferrohsm key encrypt` has written, with any version of this key.
// It writes only data that it has authenticated, but it finds damage or a missing end only when it gets there: after
// an error, discard what was written. Such an error is [ErrInvalidCiphertext].
//
// If the error is [*ApprovalRequired], [ApprovalRequired.Result] does the rest of the work.
func (k *Key) DecryptStream(ctx context.Context, dst io.Writer, src io.Reader, associatedData []byte) error {
	header, encryptedKey, err := readHeader(src)
	if err != nil {
		return err
	}
	versions := []int{encryptedKey.version}
	if encryptedKey.version == 0 {
		if versions, err = k.decryptingVersions(ctx); err != nil {
			return err
		}
	}
	var begun atomic.Bool
	return k.decryptFileKey(ctx, encryptedKey.bytes, associatedData, versions, func(ctx context.Context, fileKey []byte) error {
		defer clear(fileKey)
		if begun.Swap(true) {
			return errStreamUsed()
		}
		if len(fileKey) != fileKeySize {
			return errorf(ErrInvalidCiphertext, "the stream's header does not hold a file key")
		}
		return openSegments(ctx, dst, src, fileKey, header)
	})
}

// decryptingVersions lists the candidates for a stream that names no version, newest first.
func (k *Key) decryptingVersions(ctx context.Context) ([]int, error) {
	info, err := k.client.KeyInfo(ctx, k.label)
	if err != nil {
		return nil, err
	}
	var versions []int
	for _, v := range slices.Backward(info.Versions) {
		if (v.State == "active" || v.State == "retired") && !v.Disabled {
			versions = append(versions, v.Version)
		}
	}
	if len(versions) == 0 { // The service says why it cannot be used.
		return []int{info.Newest().Version}, nil
	}
	return slices.Compact(versions), nil
}

// decryptFileKey tries one version after another, and passes the file key on to then.
func (k *Key) decryptFileKey(ctx context.Context, encryptedKey, associatedData []byte, versions []int,
	then func(context.Context, []byte) error) error {
	opened := false
	r := k.decryptRequest(ciphertext{versions[0], encryptedKey}, associatedData)
	_, err := k.client.perform(ctx, r, func(ctx context.Context, a *answer) ([]byte, error) {
		fileKey, err := plaintext(ctx, a)
		if err != nil {
			return nil, err
		}
		opened = true
		return nil, then(ctx, fileKey)
	})
	if opened || len(versions) == 1 {
		return err
	}
	next := func(ctx context.Context) error {
		return k.decryptFileKey(ctx, encryptedKey, associatedData, versions[1:], then)
	}
	if required, ok := errors.AsType[*ApprovalRequired](err); ok {
		required.nextVersion = next
	} else if errors.Is(err, ErrInvalidCiphertext) {
		return next(ctx)
	}
	return err
}

func errStreamUsed() error {
	return errorf(ErrInvalidArgument, "the stream has already been processed")
}
