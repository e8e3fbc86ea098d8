// Tests franz-go, which uses fetch sessions, KIP-951 and the newest API versions.
// Arguments: action, bootstrap servers, topic, and more.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"eddy.test/interop/shown"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

var codecs = map[string]kgo.CompressionCodec{
	"none":   kgo.NoCompression(),
	"gzip":   kgo.GzipCompression(),
	"snappy": kgo.SnappyCompression(),
	"lz4":    kgo.Lz4Compression(),
	"zstd":   kgo.ZstdCompression(),
}

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Second)
	defer cancel()
	seeds := kgo.SeedBrokers(strings.Split(os.Args[2], ",")...)
	switch more := os.Args[3:]; os.Args[1] {
	case "version":
		shown.Version("github.com/twmb/franz-go")
	case "produce":
		produce(ctx, seeds, more[0], more[1], number(more[2]))
	case "consume":
		consume(ctx, seeds, more[0], more[1], number(more[2]), more[3])
	case "transform":
		transform(ctx, seeds, more[0], more[1], more[2], number(more[3]))
	}
}

func number(text string) int {
	count, err := strconv.Atoi(text)
	shown.Check(err)
	return count
}

func produce(ctx context.Context, seeds kgo.Opt, topic, codec string, count int) {
	client, err := kgo.NewClient(seeds, kgo.ProducerBatchCompression(codecs[codec]))
	shown.Check(err)
	defer client.Close()
	records := make([]*kgo.Record, count)
	for index := range records {
		key, value := fmt.Sprintf("key%d", index%10), fmt.Sprintf("value%d", index)
		header := kgo.RecordHeader{Key: "index", Value: []byte(strconv.Itoa(index))}
		records[index] = &kgo.Record{Topic: topic, Key: []byte(key), Value: []byte(value), Headers: []kgo.RecordHeader{header}}
	}
	shown.Check(client.ProduceSync(ctx, records...).FirstErr())
	fmt.Printf("written=%d\n", count)
}

// member returns the options of a group member that starts at the earliest offset.
func member(topic, group string) []kgo.Opt {
	return []kgo.Opt{
		kgo.ConsumeTopics(topic), kgo.ConsumerGroup(group), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.RequireStableFetchOffsets(),
	}
}

func consume(ctx context.Context, seeds kgo.Opt, topic, group string, count int, protocol string) {
	options := append(member(topic, group), seeds, kgo.DisableAutoCommit())
	if protocol == "consumer" {
		options = append(options, kgo.ServerSideBalancer(), kgo.Balancers(kgo.StickyBalancer()))
	}
	client, err := kgo.NewClient(options...)
	shown.Check(err)
	defer client.Close()
	var reading shown.Reading
	for reading.Count < count && ctx.Err() == nil {
		fetches := client.PollFetches(ctx)
		shown.Check(fetches.Err())
		fetches.EachRecord(func(record *kgo.Record) { reading.Add(record.Key, record.Value, record.Headers[0].Value) })
	}
	shown.Check(client.CommitUncommittedOffsets(ctx))
	reading.Print()
}

// transform copies each chunk in a transaction, and aborts every second one first. Then another producer fences it.
func transform(ctx context.Context, seeds kgo.Opt, source, target, group string, count int) {
	id := kgo.TransactionalID(group)
	session, err := kgo.NewGroupTransactSession(append(member(source, group), seeds, id)...)
	shown.Check(err)
	defer session.Close()
	aborted := 0
	for read, number := 0, 0; read < count && ctx.Err() == nil; number++ {
		fetches := session.PollRecords(ctx, 100)
		shown.Check(fetches.Err())
		shown.Check(session.Begin())
		fetches.EachRecord(func(record *kgo.Record) {
			session.Produce(ctx, &kgo.Record{Topic: target, Key: record.Key, Value: record.Value, Headers: record.Headers}, nil)
		})
		committed, err := session.End(ctx, kgo.TransactionEndTry(number%2 == 1))
		shown.Check(err)
		if committed {
			read += fetches.NumRecords()
		} else {
			aborted++
		}
	}
	fmt.Printf("aborted=%t\n", aborted > 0)
	shown.Check(session.Begin())
	shown.Check(session.ProduceSync(ctx, &kgo.Record{Topic: target, Key: []byte("late"), Value: []byte("value0")}).FirstErr())
	other, err := kgo.NewClient(seeds, id)
	shown.Check(err)
	defer other.Close()
	_, _, err = other.ProducerID(ctx)
	shown.Check(err)
	_, err = session.End(ctx, kgo.TryCommit)
	fmt.Printf("fenced=%t\n", errors.Is(err, kerr.InvalidProducerEpoch) || errors.Is(err, kerr.ProducerFenced))
}
