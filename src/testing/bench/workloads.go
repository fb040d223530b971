// The programs that the playground's benchmarks run, on TiKV's official Go client. A wrong answer is a panic.
//
//	workloads ADDRESS NAME COUNT
package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/pingcap/log"
	"github.com/tikv/client-go/v2/config"
	"github.com/tikv/client-go/v2/oracle"
	"github.com/tikv/client-go/v2/rawkv"
	"github.com/tikv/client-go/v2/txnkv"
	"github.com/tikv/client-go/v2/txnkv/transaction"
	"go.uber.org/zap/zapcore"
)

const callers = 32

var (
	ctx   = context.Background()
	pd    = os.Args[1:2]
	value = bytes.Repeat([]byte("v"), 100)
	large = bytes.Repeat([]byte("v"), 256<<10)
)

func check(err error) {
	if err != nil {
		panic(fmt.Sprintf("%T: %v", err, err))
	}
}

func checked[T any](result T, err error) T {
	check(err)
	return result
}

func expect(what string, got, want int) {
	if got != want {
		panic(fmt.Sprintf("%s: got %d, want %d", what, got, want))
	}
}

// keyOf scatters its keys, because keys in ascending order hide the cost of inserting.
func keyOf(n int) []byte {
	return fmt.Appendf(nil, "key%017d", uint32(n)*2654435761)
}

func rawClient() *rawkv.Client {
	return checked(rawkv.NewClient(ctx, pd, config.Security{}))
}

// share divides the numbers below count among the callers.
func share(count int, work func(n int)) {
	var group sync.WaitGroup
	for first := range callers {
		group.Go(func() {
			for n := first; n < count; n += callers {
				work(n)
			}
		})
	}
	group.Wait()
}

func puts(count int) {
	client := rawClient()
	share(count, func(n int) { check(client.Put(ctx, keyOf(n), value)) })
}

func batch(count int) {
	var keys, values [][]byte
	for n := range count {
		keys = append(keys, keyOf(n))
		values = append(values, value)
	}
	check(rawClient().BatchPut(ctx, keys, values))
}

// scan reads back what puts or batch wrote.
func scan(count int) {
	client := rawClient()
	found := 0
	for from := []byte("key"); ; {
		keys, _, err := client.Scan(ctx, from, []byte("kez"), 1000)
		check(err)
		if len(keys) == 0 {
			break
		}
		found += len(keys)
		from = append(keys[len(keys)-1], 0)
	}
	expect("scanned keys", found, count)
}

// transfers read two keys and write them. No two callers share a key.
func transfers(count int) {
	client := checked(txnkv.NewClient(pd))
	share(count, func(n int) {
		pair := n % (16 * callers)
		keys := [][]byte{keyOf(2 * pair), keyOf(2*pair + 1)}
		txn := checked(client.Begin())
		for _, key := range keys {
			checked(txn.BatchGet(ctx, [][]byte{key}))
			check(txn.Set(key, value))
		}
		check(txn.Commit(ctx))
	})
}

// commit writes all keys in one transaction, and waits until the secondary keys are committed too.
func commit(count int) {
	client := checked(txnkv.NewClient(pd))
	txn := checked(client.Begin())
	for n := range count {
		check(txn.Set(keyOf(n), value[:20]))
	}
	var background sync.WaitGroup
	txn.SetBackgroundGoroutineLifecycleHooks(transaction.LifecycleHooks{
		Pre:  func() { background.Add(1) },
		Post: background.Done,
	})
	check(txn.Commit(ctx))
	background.Wait()
}

// iterate reads back what commit wrote.
func iterate(count int) {
	client := checked(txnkv.NewClient(pd))
	found := 0
	rows := checked(checked(client.Begin()).Iter([]byte("key"), []byte("kez")))
	for ; rows.Valid(); check(rows.Next()) {
		found++
	}
	expect("committed keys", found, count)
}

// timestamps asks PD every 20 ms until standard input ends, without waiting for earlier answers, so that a stall counts
// for as long as it lasts. Each line has the milliseconds that an answer took, and those that it was behind the clock.
func timestamps(int) {
	client := checked(txnkv.NewClient(pd))
	go func() {
		for range time.Tick(20 * time.Millisecond) {
			go func() {
				asked := time.Now()
				ts := checked(client.GetTimestamp(ctx))
				fmt.Println(time.Since(asked).Milliseconds(), time.Since(oracle.GetTimeFromTS(ts)).Milliseconds())
			}()
		}
	}()
	checked(io.ReadAll(os.Stdin))
}

// fill writes until the playground is full, reads everything back, and prints how many bytes that was.
func fill(int) {
	client := rawClient()
	count := 0
	for ; ; count++ {
		err := client.Put(ctx, keyOf(count), large)
		if err != nil && strings.Contains(err.Error(), "The playground is full") {
			break
		}
		check(err)
	}
	for n := range count {
		expect("comparison of a value", bytes.Compare(checked(client.Get(ctx, keyOf(n))), large), 0)
	}
	check(client.Delete(ctx, keyOf(0)))
	fmt.Println(count * len(large))
}

// overwrite writes 256 KiB to one key again and again, which fills the recording but not the stores.
func overwrite(count int) {
	client := rawClient()
	for range count {
		check(client.Put(ctx, []byte("padding"), large))
	}
}

func main() {
	log.SetLevel(zapcore.FatalLevel)
	workloads := map[string]func(int){
		"puts":       puts,
		"batch":      batch,
		"scan":       scan,
		"transfers":  transfers,
		"commit":     commit,
		"iterate":    iterate,
		"timestamps": timestamps,
		"fill":       fill,
		"overwrite":  overwrite,
	}
	workloads[os.Args[2]](checked(strconv.Atoi(os.Args[3])))
}
