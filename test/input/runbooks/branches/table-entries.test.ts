/** The entries for the commands of a table row. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { statusWith } from './plans.js';

const TABLE = `| Step | Node | Command | Check |
|---|---|---|---|
| 1 | worker-1 | \`sudo ufw enable\`<br>\`sudo /opt/x.sh\` | \`./verify --thorough\` |
`;

/** As version 0.9.0 printed them. It took two commands of equal length in one row for one, and such an entry ends. */
const STORED = [
  "  - { rule: input/plan, plan: plan.md, cluster: prod, command: ['sudo ufw enable', 'sudo /opt/x.sh', './verify --thorough'], doubt: '79a5edcda0bcd94f30ec885ca4c60001', reason: \"reviewed\" }",
  "  - { rule: input/plan, plan: plan.md, cluster: prod, command: ['sudo ufw enable', 'sudo /opt/x.sh', './verify --thorough'], doubt: '0d87a20468e69a8d2cb9c61855c60001', reason: \"reviewed\" }",
  "  - { rule: input/plan, plan: plan.md, cluster: prod, command: ['sudo ufw enable', 'sudo /opt/x.sh', './verify --thorough'], doubt: '3b1a0acda0bcd94f30ec885ca4c60001', reason: \"reviewed\" }",
];

test('stored entries apply until a command of their row changes', () => {
  const statuses = [TABLE, TABLE.replace('x.sh', 'y.sh')].map((text) => statusWith(STORED, text, 'plan.md'));
  assert.equal(statuses, [0, 1]);
});

test.run();
