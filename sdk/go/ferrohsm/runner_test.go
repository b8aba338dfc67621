// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

package ferrohsm

import (
	"bufio"
	"bytes"
	"context"
	"crypto"
	"crypto/rsa"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// With the argument "conformance", the test program is the runner that sdk/conformance/README.md describes.
func TestMain(m *testing.M) {
	if len(os.Args) != 2 || os.Args[1] != "conformance" {
		os.Exit(m.Run())
	}
	r := &runner{clock: &testClock{}, goroutines: runtime.NumGoroutine()}
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, 8<<20)
	for lines.Scan() {
		var s step
		if err := json.Unmarshal(lines.Bytes(), &s); err != nil {
			panic(err)
		}
		if err := json.NewEncoder(os.Stdout).Encode(r.reply(s)); err != nil {
			panic(err)
		}
	}
}

// testClock shows the real time plus all pauses, which return at once.
type testClock struct {
	mu     sync.Mutex
	offset time.Duration
	pauses []float64
}

func (c *testClock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return time.Now().Add(c.offset)
}

func (c *testClock) Sleep(ctx context.Context, d time.Duration) error {
	c.advance(d)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pauses = append(c.pauses, d.Seconds())
	return ctx.Err()
}

func (c *testClock) advance(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.offset += d
}

func (c *testClock) option(s *settings) { s.clock = c }

type step struct {
	Call, Label, Type, Hash, Ciphertext string
	URLs, Tags                          []string
	Version, Count                      int
	MaxCalls                            *int   `json:"max_concurrent_calls"`
	ClientCert                          string `json:"client_cert"`
	ClientKey                           string `json:"client_key"`
	PSS                                 bool
	Data, Signature, Plaintext          []byte
	Timeout, Seconds                    float64
	Breaker                             *bool
	Credential                          *string
	CredentialFile                      string  `json:"credential_file"`
	CredentialFunction                  string  `json:"credential_function"`
	CAFile                              string  `json:"ca_file"`
	ApprovalWait                        float64 `json:"approval_wait"`
	CancelAfter                         float64 `json:"cancel_after"`
	FromEnv                             bool    `json:"from_env"`
	AssociatedData                      []byte  `json:"associated_data"`
}

type runner struct {
	clock      *testClock
	goroutines int
	client     *Client
	noBreaker  bool
	key        *Key
	waiting    *ApprovalRequired
	present    func([]byte) object // turns the last call's bytes into its result
	resume     func([]byte) object // the same for the call that waits
}

func seconds(s float64) time.Duration { return time.Duration(s * float64(time.Second)) }

func (r *runner) reply(s step) object {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	if s.CancelAfter > 0 {
		defer time.AfterFunc(seconds(s.CancelAfter), cancel).Stop()
	}
	if r.noBreaker && r.client != nil {
		for _, address := range r.client.addresses {
			address.breaker.succeed()
		}
	}
	r.clock.pauses = []float64{}
	result, err := r.call(ctx, s)
	if err == nil {
		return object{"result": result, "pauses": r.clock.pauses}
	}
	if errors.As(err, &r.waiting) && s.Call != "result" {
		r.resume = r.present
	}
	return object{"error": describe(err), "pauses": r.clock.pauses}
}

func (r *runner) call(ctx context.Context, s step) (object, error) {
	switch s.Call {
	case "client":
		return object{}, r.newClient(s)
	case "close":
		err := r.client.Close()
		for end := time.Now().Add(5 * time.Second); runtime.NumGoroutine() > r.goroutines && time.Now().Before(end); {
			runtime.Gosched()
		}
		return object{"threads": runtime.NumGoroutine() - r.goroutines}, err
	case "advance":
		r.clock.advance(seconds(s.Seconds))
		return object{}, nil
	case "whoami":
		identity, err := r.client.WhoAmI(ctx)
		if err != nil {
			return nil, err
		}
		return object{"name": identity.Name}, nil
	case "burst":
		return r.burst(ctx, s.Count), nil
	case "list_keys":
		labels := []string{}
		for key, err := range r.client.Keys(ctx, KeyFilter{}) {
			if err != nil {
				return nil, err
			}
			labels = append(labels, key.Label)
		}
		return object{"labels": labels}, nil
	case "create_key":
		return keyResult(r.client.CreateKey(ctx, KeySpec{Label: s.Label, Type: s.Type, Tags: s.Tags}))
	case "rotate":
		r.present = func([]byte) object {
			result, _ := keyResult(r.client.KeyInfo(context.Background(), s.Label))
			return result
		}
		return keyResult(r.client.RotateKey(ctx, s.Label))
	case "destroy":
		r.present = func([]byte) object { return object{} }
		return object{}, r.client.DestroyKeyVersion(ctx, s.Label, KeyVersion{Version: s.Version})
	case "key":
		return r.keep(r.client.Key(ctx, s.Label))
	case "latest":
		return r.keep(r.key.Latest(ctx))
	case "result":
		if s.Timeout > 0 {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, seconds(s.Timeout))
			defer cancel()
		}
		data, err := r.waiting.Result(ctx)
		return r.resume(data), err
	case "status":
		request, err := r.waiting.Status(ctx)
		if err != nil {
			return nil, err
		}
		return object{"state": request.State, "votes": len(request.Votes)}, nil
	case "withdraw":
		return object{}, r.waiting.Withdraw(ctx)
	}
	data, err := r.use(ctx, s)
	if errors.Is(err, ErrInvalidSignature) {
		return object{"valid": false}, nil
	}
	return r.present(data), err
}

func (r *runner) burst(ctx context.Context, count int) object {
	outcomes := make(chan error)
	for range count {
		go func() {
			_, err := r.client.WhoAmI(ctx)
			outcomes <- err
		}()
	}
	failures := []string{}
	for range count {
		if err := <-outcomes; err != nil && !slices.Contains(failures, kindOf(err)) {
			failures = append(failures, kindOf(err))
		}
	}
	return object{"failures": failures}
}

func (r *runner) use(ctx context.Context, s step) ([]byte, error) {
	hash := map[string]crypto.Hash{"SHA-1": crypto.SHA1, "SHA-256": crypto.SHA256, "SHA-384": crypto.SHA384, "SHA-512": crypto.SHA512}[s.Hash]
	var opts crypto.SignerOpts = hash
	if s.PSS {
		opts = &rsa.PSSOptions{Hash: hash}
	}
	var out bytes.Buffer
	r.present = func([]byte) object { return object{"data": present(out.Bytes())} }
	switch s.Call {
	case "sign":
		r.present = func(data []byte) object { return object{"signature": data} }
		return r.key.With(ctx).SignMessage(nil, s.Data, opts)
	case "verify":
		r.present = func([]byte) object { return object{"valid": true} }
		return nil, r.key.Verify(ctx, s.Data, s.Signature, opts)
	case "encrypt":
		r.present = func(data []byte) object { return object{"ciphertext": string(data)} }
		return r.key.EncryptData(ctx, s.Plaintext, s.AssociatedData)
	case "decrypt":
		r.present = func(data []byte) object { return object{"plaintext": data} }
		return r.key.DecryptData(ctx, []byte(s.Ciphertext), s.AssociatedData)
	case "encrypt_stream":
		return nil, r.key.EncryptStream(ctx, &out, bytes.NewReader(s.Data), s.AssociatedData)
	case "decrypt_stream":
		return nil, r.key.DecryptStream(ctx, &out, bytes.NewReader(s.Data), s.AssociatedData)
	}
	panic("unknown call " + s.Call)
}

func (r *runner) newClient(s step) (err error) {
	if r.client != nil {
		r.client.Close()
	}
	r.clock, r.noBreaker = &testClock{pauses: []float64{}}, s.Breaker != nil && !*s.Breaker
	options := []Option{r.clock.option, WithURLs(s.URLs...), WithCAFile(s.CAFile), WithApprovalWait(seconds(s.ApprovalWait))}
	switch {
	case s.FromEnv:
		options = append(options, FromEnv())
	case s.Credential != nil:
		options = append(options, WithCredential(*s.Credential))
	case s.CredentialFile != "":
		options = append(options, WithCredentialFile(s.CredentialFile))
	case s.CredentialFunction != "":
		options = append(options, WithCredentialFunc(func(context.Context) (string, error) {
			content, err := os.ReadFile(s.CredentialFunction)
			return string(content), err
		}))
	}
	if s.ClientCert != "" {
		options = append(options, WithClientCertificate(s.ClientCert, s.ClientKey))
	}
	if s.MaxCalls != nil {
		options = append(options, WithMaxConcurrentCalls(*s.MaxCalls))
	}
	if s.Timeout != 0 {
		options = append(options, WithTimeout(seconds(s.Timeout)))
	}
	r.client, err = New(options...)
	return err
}

func (r *runner) keep(key *Key, err error) (object, error) {
	if err != nil {
		return nil, err
	}
	r.key = key
	return object{"version": key.Version(), "id": key.ID()}, nil
}

func keyResult(info *KeyInfo, err error) (object, error) {
	if err != nil {
		return nil, err
	}
	return object{"label": info.Label, "version": info.Newest().Version}, nil
}

// kinds has the most specific first.
var kinds = []error{
	ErrApprovalDenied, ErrApprovalExpired, ErrApprovalWithdrawn, ErrApprovalConsumed, ErrKeyRetired, ErrKeySuspended,
	ErrKeyReplaced, ErrQuotaExceeded, ErrInvalidRequest, ErrUnauthenticated, ErrForbidden, ErrRejected, ErrNotFound,
	ErrMethodNotAllowed, ErrNotAcceptable, ErrRequestTimeout, ErrConflict, ErrPreconditionFailed, ErrTooLarge,
	ErrUnsupportedMediaType, ErrUnsuitable, ErrInvalidCiphertext, ErrPreconditionRequired, ErrRateLimited, ErrTooManyAtOnce,
	ErrTooManyStreams, ErrTooManyUploads, ErrTooManyWaiting, ErrInternal, ErrDaemonUnavailable, ErrStoreUnavailable, ErrSealed,
	ErrIssuerUnavailable, ErrStopping, ErrInvalidSettings, ErrInvalidArgument, ErrConnectionFailed, ErrDeadlineExceeded,
	ErrCircuitOpen, ErrUnexpectedAnswer,
}

func kindOf(err error) string {
	var waiting *ApprovalRequired
	switch {
	case errors.Is(err, context.Canceled):
		return "Cancelled"
	case errors.As(err, &waiting):
		return "ApprovalRequired"
	case errors.Is(err, ErrRequestTimeout):
		return "RequestTimeout"
	}
	for _, kind := range kinds {
		if errors.Is(err, kind) {
			name := ""
			for word := range strings.SplitSeq(strings.TrimPrefix(kind.Error(), "ferrohsm: "), "-") {
				name += strings.ToUpper(word[:1]) + word[1:]
			}
			return name
		}
	}
	return "FerroHsmError"
}

func describe(err error) object {
	fields := object{"kind": kindOf(err), "text": fmt.Sprintf("%v %#v", err, err)}
	if waiting, ok := errors.AsType[*ApprovalRequired](err); ok {
		fields["request"], fields["page"] = waiting.Request, waiting.Page
	} else if e, ok := errors.AsType[*Error](err); ok {
		for name, value := range map[string]string{
			"code": string(e.Code), "reason": string(e.Reason), "detail": e.Detail, "effect": string(e.Effect),
			"instance": e.Instance, "request": e.Request, "page": e.Page,
		} {
			optional(fields, name, value)
		}
		if e.Status != 0 {
			fields["status"] = e.Status
		}
	}
	return fields
}
