// Makes two stale reads in a follower's zone: one below that follower's safe-ts, and one above it.
// Neither depends on the machine's speed. The argument is PD's address.
package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/pingcap/kvproto/pkg/metapb"
	"github.com/tikv/client-go/v2/txnkv"
	"github.com/tikv/client-go/v2/txnkv/transaction"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	ctx := context.Background()
	client := must(txnkv.NewClient(os.Args[1:]))
	defer client.Close()

	key := []byte("ann")
	region := must(client.GetPDClient().GetRegion(ctx, key))
	followers := slices.DeleteFunc(region.Meta.Peers, func(peer *metapb.Peer) bool {
		return peer.Id == region.Leader.Id
	})
	near := must(client.GetPDClient().GetStore(ctx, followers[0].StoreId))

	write := func(value string) uint64 {
		txn := must(client.Begin())
		check(txn.Set(key, []byte(value)))
		check(txn.Commit(ctx))
		return must(client.GetTimestamp(ctx))
	}
	readAt := func(ts uint64) []byte {
		snapshot := client.GetSnapshot(ts)
		snapshot.SetIsStalenessReadOnly(true)
		snapshot.SetMatchStoreLabels(near.Labels)
		return must(snapshot.Get(ctx, key)).Value
	}

	ts := write("old")
	// The client learns each zone's safe-ts from GetStoreSafeTS.
	for client.GetMinSafeTS(near.Labels[0].Value) < ts {
		time.Sleep(50 * time.Millisecond)
	}

	// A lock on another key keeps the Region's safe-ts below the next write.
	open := transaction.TxnProbe{KVTxn: must(client.Begin())}
	check(open.Set([]byte("bob"), []byte("locked")))
	check(must(open.NewCommitter(0)).PrewriteAllMutations(ctx))
	later := write("new")

	fmt.Printf("near s%d: %s %s\n", near.Id, readAt(ts), readAt(later))
}
