## startCluster without a file
with_cluster '{ topics: { loans: { partitions: 2 } } }' '
  print([cluster.brokers, cluster.bootstrapServers, await cluster.findings()]);
  sh("eddy topics --bootstrap-servers $BROKERS")'

## startCluster with a file and a registry
with_cluster '{ file: "project.json" }' '
  const url = `${cluster.schemaRegistryUrl}/subjects/typed-value/versions/1`;
  print(await (await fetch(url)).json());
  await cluster.fault({ registry: true });
  print((await fetch(url)).status);
  await cluster.heal("registry");
  print((await fetch(url)).status)'

## startCluster resets and restores a snapshot
with_cluster '{ file: "project.json" }' '
  await cluster.saveSnapshot("snapshot");
  await cluster.reset();
  sh("bytes loans $BROKERS");
  await cluster.restoreSnapshot("snapshot");
  sh("bytes loans $BROKERS")'

## startCluster restarts a broker and advances the clock
with_cluster '{ file: "project.json" }' '
  await cluster.stop(1);
  await cluster.start(1);
  sh("bytes loans $BROKERS");
  await cluster.advance("8d");
  sh("eddy topics --bootstrap-servers $BROKERS")'

## startCluster stores data
options='{ brokers: 1, defaultPartitions: 1, dataDirectory: "data" }'
with_cluster "$options" 'sh("echo stored | eddy publish loans --bootstrap-servers $BROKERS")'
with_cluster "$options" 'sh("bytes loans $BROKERS")'

## startCluster rejects invalid calls
node -e 'require("eddy-kafka").startCluster({ brokers: 0 }).catch((error) => console.log(error.name))'
with_cluster '{ brokers: 1 }' '
  await cluster.kill(5).catch((error) => print(error.name));
  await cluster.waitForGroup("desk", { timeoutMs: 100 }).catch((error) => print(error.name))'
