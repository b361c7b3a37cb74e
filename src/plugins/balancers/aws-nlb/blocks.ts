/** What an edit of each field of the ELBv2 API means (TargetGroupAttribute, and "Health check settings" in the NLB user guide). */
import { type ApiObject, textOf } from '../../../input/read/balancers/api-fields.js';
import {
  accountIn,
  type AccountTable,
  type Block,
  type BlockReader,
  forms,
  IRRELEVANT,
  type Leaf,
  leavesOf,
  PROXY_HEADER,
  type Setting,
} from '../../../input/read/balancers/blocks.js';
import { type Answer, responseOf } from './answers.js';
import { groupOfFile } from './reader.js';

const FIELDS: AccountTable = [
  [
    forms`(?:DNSName|HealthCheckPath|Target\.Id)=.+|HealthCheckProtocol=(?:TCP|HTTPS?)|TargetHealth\.State=(?:healthy|draining)
      (?:(?:Target\.)?Port|HealthCheck(?:Interval|Timeout)Seconds|(?:Unh|H)ealthyThresholdCount)=[1-9]\d*|Matcher\.HttpCode=200-399
      (?:HealthCheckEnabled|stickiness\.enabled)=(?:true|false)|stickiness\.type=source_ip
      (?:deregistration_delay|target_health_state\.unhealthy)\.connection_termination\.enabled=(?:true|false)
      (?:deregistration_delay\.timeout_|target_health_state\.unhealthy\.draining_interval_|tcp\.idle_timeout\.)seconds=\d{1,6}`,
    'used',
  ],
  [forms`(?:CreatedTime|TargetHealth\.(?:Reason|Description)|deletion_protection\.enabled)=.*`, IRRELEVANT.label],
  [forms`\w+_logs\.s3\..*`, IRRELEVANT.logs],
  [forms`proxy_protocol_v2\.enabled=true`, PROXY_HEADER],
];

function settingOf({ keys, value, place }: Leaf): Setting {
  const name = keys.join('.');
  return { name, value, place, account: accountIn(FIELDS, `${name}=${value}`) ?? 'unknown' };
}

const settingsOf = ({ value, place }: ApiObject): Setting[] => leavesOf(value, place).map(settingOf);
const titleOf = (object: ApiObject, kind: string): string =>
  `${kind} ${textOf(object, `${kind}Name`)?.value ?? textOf(object, 'Port')?.value}`;
const blockOf = (object: ApiObject, kind: string): Block => ({
  title: titleOf(object, kind),
  place: object.place,
  settings: settingsOf(object),
});

/** A response with attributes or targets does not name its object. */
function anonymousBlock({ place, health = [], attributes }: Answer, isShared: boolean): Block {
  const values = [...(attributes?.values ?? [])].map(([key, given]) => settingOf({ keys: [key], ...given }));
  // Each target repeats the port that its group checks.
  const targets = health.flatMap(settingsOf).filter(({ name }) => name !== 'HealthCheckPort');
  return { title: place.file, place, isShared, settings: [...values, ...targets] };
}

export const blocks: BlockReader = (files) => {
  const answers = files.flatMap(({ file, documents }) =>
    documents.flatMap((one, index) => responseOf(one, { file, pointer: `/${index}` }) ?? []),
  );
  const groups = answers.flatMap(({ targetGroups = [] }) => targetGroups);
  const listeners = answers.flatMap((answer) => answer.listeners ?? []).map((one) => blockOf(one, 'Listener'));
  const anonymous = answers.filter(({ health, attributes }) => health ?? attributes);
  const groupBlocks = groups.map((group): Block => {
    const arn = textOf(group, 'TargetGroupArn')?.value;
    const forwarding = listeners.filter(({ settings }) => settings.some(({ value }) => value === arn));
    const own = anonymous.filter(({ place }) => groupOfFile(groups, place) === group);
    return { ...blockOf(group, 'TargetGroup'), uses: [...forwarding.map(({ title }) => title), ...own.map(({ place }) => place.file)] };
  });
  const balancers = answers.flatMap(({ loadBalancers = [] }) => loadBalancers).map((one) => blockOf(one, 'LoadBalancer'));
  const others = anonymous.map((answer) => anonymousBlock(answer, groupOfFile(groups, answer.place) === undefined));
  return [{ blocks: [...balancers, ...listeners, ...groupBlocks, ...others], problems: [] }];
};
