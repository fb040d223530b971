// Starter programs for two official TiKV clients, each as a function of PD's address.

// Untranslated: these are programs.
export const FIRST_PROGRAMS = {
  Python: (pd: string): string => `# pip install tikv-client
from tikv_client import TransactionClient

pd = ["${pd}"]
client = TransactionClient.connect(pd)
txn = client.begin()
print(txn.get(b"ann"), txn.get(b"bob"))
txn.put(b"ann", b"70")
txn.put(b"bob", b"130")
txn.commit()
`,
  Go: (pd: string): string => `// go get github.com/tikv/client-go/v2
package main

import (
	"context"

	"github.com/tikv/client-go/v2/txnkv"
)

func main() {
	pd := []string{"${pd}"}
	client, err := txnkv.NewClient(pd)
	must(err)
	defer client.Close()
	txn, err := client.Begin()
	must(err)
	must(txn.Set([]byte("ann"), []byte("70")))
	must(txn.Set([]byte("bob"), []byte("130")))
	must(txn.Commit(context.Background()))
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
`,
} as const;

export type ProgrammingLanguage = keyof typeof FIRST_PROGRAMS;
