// A correct Sarama service. diagnosis/sorters.ts describes its input and output.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"time"

	"eddy.test/interop/shown"
	"github.com/IBM/sarama"
)

type sorter struct{ producer sarama.SyncProducer }

func (sorter) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (sorter) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (s sorter) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for parcel := range claim.Messages() {
		if session.Context().Err() != nil {
			break
		}
		work, err := time.ParseDuration(string(parcel.Value) + "ms")
		if err != nil {
			return err
		}
		time.Sleep(work)
		if os.Getenv("SORTER_LABELS") == "true" {
			label := sarama.ProducerMessage{Topic: "labels", Value: sarama.ByteEncoder(parcel.Key)}
			_, _, err = s.producer.SendMessage(&label)
			shown.Check(err)
		}
		fmt.Printf("sorter %s\n", parcel.Key)
		session.MarkMessage(parcel, "")
	}
	return nil
}

func main() {
	config := sarama.NewConfig()
	if os.Getenv("SORTER_START") == "earliest" {
		config.Consumer.Offsets.Initial = sarama.OffsetOldest
	}
	config.Producer.Return.Successes = true
	producer, err := sarama.NewSyncProducer(os.Args[1:], config)
	shown.Check(err)
	group, err := sarama.NewConsumerGroup(os.Args[1:], "sorter", config)
	shown.Check(err)
	running, stop := context.WithCancel(context.Background())
	go func() {
		io.Copy(io.Discard, os.Stdin)
		stop()
	}()
	for running.Err() == nil {
		if group.Consume(running, []string{"parcels"}, sorter{producer}) != nil {
			time.Sleep(time.Second)
		}
	}
	shown.Check(group.Close())
	shown.Check(producer.Close())
}
