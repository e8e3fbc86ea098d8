// Tests segmentio/kafka-go, whose Reader still uses the oldest versions of the group APIs.
// Arguments: action, bootstrap servers, topic, codec or group, count.
package main

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"eddy.test/interop/shown"
	"github.com/segmentio/kafka-go"
)

var codecs = map[string]kafka.Compression{
	"gzip": kafka.Gzip, "snappy": kafka.Snappy, "lz4": kafka.Lz4, "zstd": kafka.Zstd,
}

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Second)
	defer cancel()
	brokers := strings.Split(os.Args[2], ",")
	if os.Args[1] == "version" {
		shown.Version("github.com/segmentio/kafka-go")
		return
	}
	count, err := strconv.Atoi(os.Args[5])
	shown.Check(err)
	switch os.Args[1] {
	case "produce":
		produce(ctx, brokers, os.Args[3], os.Args[4], count)
	case "consume":
		consume(ctx, brokers, os.Args[3], os.Args[4], count)
	}
}

func produce(ctx context.Context, brokers []string, topic, codec string, count int) {
	writer := &kafka.Writer{
		Addr: kafka.TCP(brokers...), Topic: topic, Balancer: &kafka.Hash{},
		RequiredAcks: kafka.RequireAll, Compression: codecs[codec], BatchTimeout: 5 * time.Millisecond,
	}
	messages := make([]kafka.Message, count)
	for index := range messages {
		key, value := fmt.Sprintf("key%d", index%10), fmt.Sprintf("value%d", index)
		header := kafka.Header{Key: "index", Value: []byte(strconv.Itoa(index))}
		messages[index] = kafka.Message{Key: []byte(key), Value: []byte(value), Headers: []kafka.Header{header}}
	}
	shown.Check(writer.WriteMessages(ctx, messages...))
	shown.Check(writer.Close())
	fmt.Printf("written=%d\n", count)
}

func consume(ctx context.Context, brokers []string, topic, group string, count int) {
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers: brokers, GroupID: group, Topic: topic, MaxWait: 300 * time.Millisecond,
		StartOffset: kafka.FirstOffset,
	})
	var reading shown.Reading
	var messages []kafka.Message
	for reading.Count < count {
		message, err := reader.FetchMessage(ctx)
		shown.Check(err)
		reading.Add(message.Key, message.Value, message.Headers[0].Value)
		messages = append(messages, message)
	}
	shown.Check(reader.CommitMessages(ctx, messages...))
	shown.Check(reader.Close())
	reading.Print()
}
