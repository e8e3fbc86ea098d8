/** Infrastructure and operators in YAML: Amazon MSK, Dapr, kafka-gitops, Bitnami's chart. */
import { itFinds } from './markedNames.ts';

describe('topic names of Amazon MSK', () => {
  itFinds([
    [
      'in CloudFormation and SAM, beside topics of SNS',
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

describe('topic names of operators and charts', () => {
  itFinds([
    [
      'Dapr, where the broker’s name says Kafka',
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
      'kafka-gitops, where no word says Kafka',
      'state.yaml',
      `settings: { topics: { defaults: { replication: 3 } } }
topics:
  «a1»: { partitions: 6, configs: { cleanup.policy: compact } }
  «a2»: { partitions: 6 }`,
    ],
    [
      'but no topics of a forum',
      'forum.yaml',
      'topics:\n  b1: { count: 6, pinned: true }\n  b2: 3\n  b3: { title: b4 }',
    ],
    [
      'Bitnami’s chart beside that of another broker',
      'values.yaml',
      'rabbitmq: { topics: [b1] }\nkafka:\n  provisioning:\n    topics:\n      - name: «a1»',
    ],
  ]);
});
