"""Runs Google's Protobuf: protoc for schemas, json_format for messages. The test checks the output.

Arguments: `describe`, a file for the descriptors, a folder with more .proto files; or `json`, the file of descriptors.
"""
import os
import sys

import google.protobuf
import grpc_tools
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory
from grpc_tools import protoc


def describe(target, folder):
    """Prints each root that has .proto files, and each file in it."""
    packages = os.path.dirname(os.path.dirname(os.path.dirname(google.protobuf.__file__)))
    own = os.path.join(os.path.dirname(grpc_tools.__file__), "_proto")
    roots = [folder, own, packages]
    names = {}
    for root in roots:
        top = os.path.join(root, "google") if root == packages else root
        for parent, _, files in os.walk(top):
            for file in files:
                if file.endswith(".proto"):
                    names.setdefault(os.path.relpath(os.path.join(parent, file), root), root)
    includes = [f"-I{root}" for root in roots]
    if protoc.main(["protoc", *includes, f"--descriptor_set_out={target}", "--include_imports", *names]) != 0:
        sys.exit(1)
    for name, root in names.items():
        print(f"{name}\t{os.path.join(root, name)}")


def json(descriptors):
    """Reads lines of message name, hex bytes and JSON. Prints whether the JSON matches the bytes, then Google's JSON."""
    pool = descriptor_pool.DescriptorPool()
    files = descriptor_pb2.FileDescriptorSet()
    with open(descriptors, "rb") as source:
        files.ParseFromString(source.read())
    for file in files.file:
        pool.Add(file)
    for line in sys.stdin.buffer.read().decode().split("\n"):
        if line == "":
            continue
        name, body, other = line.split("\t")
        make = message_factory.GetMessageClass(pool.FindMessageTypeByName(name))
        message = make.FromString(bytes.fromhex(body))
        again = json_format.Parse(other, make(), descriptor_pool=pool)
        same = again.SerializeToString(deterministic=True) == message.SerializeToString(deterministic=True)
        text = json_format.MessageToJson(
            message, always_print_fields_with_no_presence=True, indent=None, descriptor_pool=pool
        )
        print(f"{'same' if same else 'other'}\t{text}")


{"describe": describe, "json": json}[sys.argv[1]](*sys.argv[2:])
