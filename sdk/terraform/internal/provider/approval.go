// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0

package provider

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/ferrohsm/ferrohsm/sdk/go/ferrohsm"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-log/tflog"
)

// defaultWait is short, because a provider cannot show the approvers' link until it gives up.
const defaultWait = time.Minute

// approved makes a change, and waits until the deadline if it needs approval. The deadline limits nothing else.
func (p *hsmProvider) approved(ctx context.Context, deadline time.Time, change func(context.Context) error) error {
	err := change(ferrohsm.ContextWithPurpose(ctx, p.purpose))
	waiting, ok := errors.AsType[*ferrohsm.ApprovalRequired](err)
	if !ok {
		return err
	}
	tflog.Warn(ctx, "Waiting for approval", map[string]any{"page": waiting.Page})
	wait, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	_, err = waiting.Result(wait)
	return err
}

// report adds an error unless err is nil, and says whether it has.
func report(diags *diag.Diagnostics, summary string, err error) bool {
	if err != nil {
		diags.AddError(summary, explain(err))
	}
	return err != nil
}

func explain(err error) string {
	if waiting, ok := errors.AsType[*ferrohsm.ApprovalRequired](err); ok {
		return fmt.Sprintf("The change is still waiting for approval. Send this link to the approvers:\n\n  %s\n\n"+
			"The request stays open, and the next apply takes it up. To wait longer, set timeouts in the resource.", waiting.Page)
	}
	text := strings.TrimPrefix(err.Error(), "ferrohsm: ")
	if e, ok := errors.AsType[*ferrohsm.Error](err); ok && e.Page != "" && !strings.Contains(text, e.Page) {
		text += "\n\n  " + e.Page
	}
	return text
}
