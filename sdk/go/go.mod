module github.com/ferrohsm/ferrohsm/sdk/go

go 1.27
