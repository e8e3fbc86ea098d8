/** Tests that a printed descriptor parses to the same file. */
import assert from 'node:assert/strict';
import { readLinkedFile } from '../../../../../src/formats/schema/protobuf/files.ts';
import { FileDescriptorProtoSchema, toJson } from '../../../../../src/formats/schema/protobuf/library.ts';
import { type ProtoStyle, printProtoFile } from '../../../../../src/formats/schema/protobuf/printFile.ts';
import { readProtobuf } from '../../../../../src/formats/schema/protobuf/protobuf.ts';

const proto3 = `syntax = "proto3";
package shop;

import "google/protobuf/timestamp.proto";

option java_package = "com.shop";

enum State {
  OPEN = 0;
  PAID = 1 [deprecated = true];
  reserved 5 to 9, 20 to max;
}

message Order {
  message Line {
    string sku = 1;
  }
  map<string, Line> lines = 1;
  oneof payment {
    string card = 2;
    State state = 3;
  }
  optional int32 count = 4 [json_name = "n", (shop.rule) = { max : 5 }];
  google.protobuf.Timestamp at = 5;
  repeated Line more = 6 [packed = false];
  reserved 7, 9 to 11;
  reserved "old";
}

service Orders {
  rpc Place(stream Order) returns (Order.Line) {
    option idempotency_level = IDEMPOTENT;
  }
  rpc Cancel(Order) returns (Order);
}
`;

const proto2 = `syntax = "proto2";

message A {
  required string s = 1 [default = "\\"é\\n"];
  optional bytes b = 2 [default = "\\001"];
  repeated group Line = 3 {
    optional int32 n = 1;
  }
  extensions 100 to max;
}

extend A {
  optional float ratio = 100 [default = -1.5];
}
`;

const edition = `edition = "2023";
package a;

option features.field_presence = IMPLICIT;

message A {
  int32 n = 1 [features.field_presence = EXPLICIT];
  reserved x;
}
`;

function print(text: string, style: ProtoStyle): string {
  return printProtoFile(readLinkedFile(text, []).file.descriptor, style);
}

function toDescriptorJson(text: string): unknown {
  return toJson(FileDescriptorProtoSchema, readLinkedFile(text, []).file.descriptor);
}

describe('printProtoFile', () => {
  for (const text of [proto3, proto2, edition]) {
    it(`reproduces the source text: ${text.split('\n')[0]}`, () => assert.equal(print(text, 'reader'), text));
  }

  it('prints full names and map entries for registries, so that message indexes are preserved', () => {
    const text = print(proto3, 'registry');
    assert.match(text, /repeated \.shop\.Order\.LinesEntry lines = 1;/);
    assert.match(text, /message LinesEntry \{\n\s+option map_entry = true;/);
    assert.deepEqual(toDescriptorJson(text), toDescriptorJson(proto3));
    const message = 'message A { map<string, int32> counts = 1; message In { int32 n = 1; } }';
    assert.deepEqual(readProtobuf(print(message, 'registry')).forMessage('A.In').indexes, [0, 1]);
    assert.deepEqual(readProtobuf(print(message, 'reader')).forMessage('A.In').indexes, [0, 0]);
  });

  it('prints a qualified name if the short name would resolve to another type', () => {
    const text = `syntax = "proto3";
package a;

message B {
  message C {
    message B {
      string s = 1;
    }
    a.B outer = 1;
    B inner = 2;
  }
}
`;
    assert.equal(print(text, 'reader'), text);
  });
});
