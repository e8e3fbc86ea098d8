"""Prints random Avro schemas and values as JSON lines, with fastavro's bytes and the value as plain JSON."""
import datetime
import decimal
import io
import json
import random
import sys
import uuid

import fastavro

EPOCH = datetime.datetime(1970, 1, 1, tzinfo=datetime.timezone.utc)


class Maker:
    """Each method returns a schema, and a function that generates a value and its JSON."""

    def __init__(self):
        self.names = 0
        # A union with several non-null types sometimes needs Avro's wrapper object.
        self.has_wrappers = False

    def any(self, depth):
        kinds = [self.scalar] if depth == 0 else [self.scalar, self.scalar, self.logical, self.array, self.map, self.record, self.optional, self.union]
        return random.choice(kinds)(depth - 1)

    def scalar(self, _):
        name, make = random.choice([
            ("null", lambda: None),
            ("boolean", lambda: random.random() < 0.5),
            ("int", lambda: random.choice([0, -1, 2**31 - 1, -2**31, random.randrange(-1000, 1000)])),
            ("long", lambda: random.choice([0, 2**63 - 1, -2**63, 2**53 + 1, random.randrange(-2**40, 2**40)])),
            ("float", lambda: random.choice([0.5, -1024.25, 3.0])),
            ("double", lambda: random.choice([0.1, 1e300, -5e-324, random.random()])),
            ("string", lambda: random.choice(["", "a", "주문 🎉", '"\\\n\0', "\ufeffa"])),
        ])
        return name, lambda: [make()] * 2

    def logical(self, _):
        def bytes_():
            value = random.randbytes(random.randrange(4))
            return value, value.decode("latin-1")

        def price():
            value = decimal.Decimal(random.randrange(-10**9, 10**9)).scaleb(-3)
            return value, format(value, "f")

        def moment(digits):
            def make():
                value = EPOCH + datetime.timedelta(microseconds=random.randrange(-10**15, 4 * 10**15))
                if digits == 3:
                    value = value.replace(microsecond=value.microsecond // 1000 * 1000)
                return value, value.isoformat(timespec="milliseconds" if digits == 3 else "microseconds").replace("+00:00", "Z")
            return make

        def day():
            value = datetime.date(random.randrange(1900, 2100), random.randrange(1, 13), random.randrange(1, 29))
            return value, value.isoformat()

        def time():
            value = datetime.time(random.randrange(24), random.randrange(60), random.randrange(60), random.randrange(10**6))
            return value, value.isoformat(timespec="microseconds")

        def identity():
            value = uuid.UUID(int=random.getrandbits(128))
            return value, str(value)

        return random.choice([
            ("bytes", bytes_),
            ({"type": "bytes", "logicalType": "decimal", "precision": 12, "scale": 3}, price),
            ({"type": "fixed", "name": self.name(), "size": 6, "logicalType": "decimal", "precision": 12, "scale": 3}, price),
            ({"type": "long", "logicalType": "timestamp-millis"}, moment(3)),
            ({"type": "long", "logicalType": "timestamp-micros"}, moment(6)),
            ({"type": "long", "logicalType": "time-micros"}, time),
            ({"type": "int", "logicalType": "date"}, day),
            ({"type": "string", "logicalType": "uuid"}, identity),
            ({"type": "enum", "name": self.name(), "symbols": ["A", "B", "C"]}, lambda: [random.choice("ABC")] * 2),
        ])

    def array(self, depth):
        items, make = self.any(depth)

        def list_():
            pairs = [make() for _ in range(random.randrange(4))]
            return [value for value, _ in pairs], [shown for _, shown in pairs]
        return {"type": "array", "items": items}, list_

    def map(self, depth):
        values, make = self.any(depth)

        def dict_():
            pairs = {key: make() for key in random.sample(["10", "2", "__proto__", "é"], random.randrange(4))}
            return {key: pair[0] for key, pair in pairs.items()}, {key: pair[1] for key, pair in pairs.items()}
        return {"type": "map", "values": values}, dict_

    def record(self, depth):
        name = self.name()
        fields = {f"f{index}": self.any(depth) for index in range(random.randrange(1, 4))}

        def dict_():
            pairs = {field: make() for field, (_, make) in fields.items()}
            return {key: pair[0] for key, pair in pairs.items()}, {key: pair[1] for key, pair in pairs.items()}
        return {"type": "record", "name": name, "fields": [{"name": field, "type": type_} for field, (type_, _) in fields.items()]}, dict_

    def optional(self, depth):
        type_, make = self.record(depth) if random.random() < 0.5 else self.logical(depth)
        return ["null", type_], lambda: make() if random.random() < 0.7 else (None, None)

    def union(self, depth):
        self.has_wrappers = True
        branches = ["int", "string", "long"]
        record, make = self.record(depth)

        def choose():
            if random.random() < 0.5:
                value, shown = make()
                return (record["name"], value), {record["name"]: shown}
            name, value = random.choice([("int", 5), ("long", 5), ("string", "5")])
            return (name, value), {name: value}
        return [*branches, record], choose

    def name(self):
        self.names += 1
        return random.choice(["shop.", "a.b."]) + f"N{self.names}"


random.seed(18)
for _ in range(int(sys.argv[1])):
    maker = Maker()
    schema, make = maker.record(3)
    value, shown = make()
    output = io.BytesIO()
    fastavro.schemaless_writer(output, fastavro.parse_schema(schema), value)
    print(json.dumps({"schema": json.dumps(schema), "bytes": output.getvalue().hex(), "json": json.dumps(shown), "hasWrappers": maker.has_wrappers}))
