module github.com/ferrohsm/ferrohsm/sdk/go/tinkkms

go 1.27

require (
	github.com/ferrohsm/ferrohsm/sdk/go v1.2.0
	github.com/tink-crypto/tink-go/v2 v2.9.0
)

require (
	golang.org/x/crypto v0.62.0 // indirect
	golang.org/x/sys v0.51.0 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)

replace github.com/ferrohsm/ferrohsm/sdk/go => ../
