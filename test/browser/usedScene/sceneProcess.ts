/** Runs the used scene as a service of the launcher in `npm start -- --used`. */
import { UsedScene } from './usedScene.ts';

const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS?.split(',') ?? [];
// An exit would make the launcher fill the same cluster a second time.
new UsedScene().start(brokers).then(
  () => process.stdout.write('The scene is complete.\n'),
  (error: unknown) =>
    process.stderr.write(`The scene is incomplete. Run "npm start -- --used" again. ${error}\n`),
);
