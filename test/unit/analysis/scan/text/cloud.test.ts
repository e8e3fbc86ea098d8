/** Infrastructure and operators in YAML: Amazon MSK, Dapr, kafka-gitops, Bitnami's chart. */
import { itFinds } from './markedNames.ts';

describe('topic names for Amazon MSK', () => {
  itFinds([
    [
      'in CloudFormation and SAM, but not SNS topics',
      'template.yaml',
      `Resources:
  Handler:
    Type: AWS::Serverless::Function
    Properties:
      Events:
        Letters:
          Type: MSK
          Properties: { Stream: !GetAtt Cluster.Arn, Topics: [«a1», «a2»] }
        Other:
          Type: SNS
          Properties: { Topic: b1 }
  Letters:
    Type: AWS::MSK::Topic
    Properties: { TopicName: «a3» }
  Mapping:
    Type: AWS::Lambda::EventSourceMapping
    Properties:
      EventSourceArn: !Ref Cluster
      Topics: [«a4»]
  Alarm:
    Type: AWS::SNS::Topic
    Properties: { TopicName: b2 }`,
    ],
    [
      'in the Serverless Framework',
      'serverless.yml',
      `functions:
  read:
    events:
      - msk: { arn: !Ref Cluster, topic: «a1» }
      - sns: { topicName: b1 }`,
    ],
  ]);
});

describe('topic names for operators and charts', () => {
  itFinds([
    [
      'in Dapr, if the pubsub name contains Kafka',
      'subscription.yaml',
      `apiVersion: dapr.io/v2alpha1
kind: Subscription
spec: { topic: «a1», pubsubname: kafka-pubsub }
---
apiVersion: dapr.io/v2alpha1
kind: Subscription
spec: { topic: b1, pubsubname: pubsub }`,
    ],
    [
      'in kafka-gitops, which does not mention Kafka',
      'state.yaml',
      `settings: { topics: { defaults: { replication: 3 } } }
topics:
  «a1»: { partitions: 6, configs: { cleanup.policy: compact } }
  «a2»: { partitions: 6 }`,
    ],
    [
      'but not forum topics',
      'forum.yaml',
      'topics:\n  b1: { count: 6, pinned: true }\n  b2: 3\n  b3: { title: b4 }',
    ],
    [
      'in Bitnami’s chart, but not for another broker',
      'values.yaml',
      'rabbitmq: { topics: [b1] }\nkafka:\n  provisioning:\n    topics:\n      - name: «a1»',
    ],
  ]);
});
