/** Reading any load balancer configuration terminates, and every finding has a location. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { locationOf } from '../../../src/source/location.js';
import { propertyTests, randomIntegers } from '../../property.js';

const test = suite('read: mutated configurations of balancers');
const property = propertyTests(test);

const SEEDS: Readonly<Record<string, string>> = {
  'nginx.conf':
    'user x;\nstream {\n map $a $b { default api; }\n upstream api { server 10.0.0.1:6443 weight=2 backup; server h:1 down; }\n server { listen 10.0.0.9:6443 so_keepalive=on; proxy_pass $b; proxy_timeout 1h; }\n}\n',
  'keepalived.conf':
    'global_defs {\n router_id lb1\n}\n@a $P=1\nvrrp_script c {\n script "x"\n weight 2\n}\nvrrp_instance V {\n state MASTER\n priority $P\n unicast_peer {\n  10.0.0.2\n }\n virtual_ipaddress {\n  10.0.0.9/24\n }\n track_script {\n  c\n }\n}\nvirtual_server 10.0.0.9 6443 {\n delay_loop 6\n real_server 10.0.0.1 6443 {\n  TCP_CHECK {\n  }\n }\n}\n',
  'aws.json':
    '{ "TargetGroups": [ { "TargetGroupArn": "a", "TargetGroupName": "g", "Protocol": "TCP", "Port": 6443, "HealthCheckIntervalSeconds": 10, "LoadBalancerArns": [ "b" ] } ] }',
  'lb.json': '{ "LoadBalancers": [ { "LoadBalancerArn": "b", "Type": "network", "DNSName": "x.example" } ] }',
  'health.json': '{ "TargetHealthDescriptions": [ { "Target": { "Id": "i-1", "Port": 6443 }, "TargetHealth": { "State": "draining" } } ] }',
  'attributes.json': '{ "Attributes": [ { "Key": "deregistration_delay.timeout_seconds", "Value": "60" } ] }',
};
const STRANGE = [
  '{',
  '}',
  ';',
  '"',
  "'",
  '\\',
  '#',
  '!',
  '\n',
  '$P',
  '${',
  '@a',
  '__proto__',
  'constructor',
  'null',
  '[]',
  '{}',
  '-1',
  '1e999',
  '999999999999',
  '\0',
  'group',
  'fwmark',
];

property('mutated load balancer configurations are read without a crash, and findings have valid locations', ({ forSeeds }) => {
  forSeeds({ seed: 11, cases: 500, minChecked: 400 }, (seed, checked) => {
    const pick = randomIntegers(seed);
    const files = Object.entries(SEEDS).map(([file, text]) => {
      const parts = text.match(/[\w.]+|\s+|[^\w\s]/g)!;
      for (let times = pick(4); times > 0; times--) parts[pick(parts.length)] = pick(3) === 0 ? '' : STRANGE[pick(STRANGE.length)]!;
      return parseInput({ file, text: parts.join('') });
    });
    const { findings, sources } = read(files);
    for (const { evidence } of findings)
      for (const { place } of evidence) {
        const source = sources.get(place.file)!;
        const { line, endLine } = locationOf(source, source.locate(place.pointer, place.key));
        assert.ok(line >= 1 && endLine >= line);
        checked();
      }
  });
});

test.run();
