/** The table of stages that the work on a node needs. docs/reference/mistakes.md shows it. */
import type { Suspect } from '../suspect.js';
import { CREDENTIALS_FAILURE, CREDENTIALS_LOADED } from './credentials.js';
import { LEAVE_ETCD } from './leave-etcd.js';
import { RESTORE_ORDER } from './restore-order.js';
import { check } from './stage.js';
import { DRAIN } from './stages/drain.js';
import { MODULE_WAIT } from './stages/drain-module.js';
import { DRAIN_FAILURE, DRAIN_OPTIONS } from './stages/drain-options.js';
import { MEMBER_HEALTH, NODE_HEALTH } from './stages/health.js';
import { ONE_AT_A_TIME } from './stages/one-at-a-time.js';
import { OWN_ROLE } from './stages/own-role.js';
import { REBOOT } from './stages/reboot.js';
import { STORE_HEALTH } from './stages/store-members.js';
import { STAY_CORDONED, UNDO } from './stages/undo.js';
import type { Procedure } from './turns.js';
import { ALL_SERVERS, APPLY_ON_SERVER, INSTALLER_FAILURE, INSTALLER_FIRST, SERVERS_FIRST } from './upgrade-order.js';

/** Each row sees the plan with the repairs of those before it. If either of two repairs removes a harm, the earlier one is reported. */
export const STAGES: readonly ((procedure: Procedure) => Suspect[])[] = [
  ...DRAIN_OPTIONS.map(check),
  check(MODULE_WAIT),
  check(DRAIN_FAILURE),
  check(OWN_ROLE),
  check(APPLY_ON_SERVER),
  check(SERVERS_FIRST),
  check(ALL_SERVERS),
  check(ONE_AT_A_TIME),
  check(STAY_CORDONED),
  check(REBOOT),
  check(DRAIN),
  check(UNDO),
  check(MEMBER_HEALTH),
  check(NODE_HEALTH),
  check(STORE_HEALTH),
  check(INSTALLER_FIRST),
  check(INSTALLER_FAILURE),
  check(CREDENTIALS_FAILURE),
  check(CREDENTIALS_LOADED),
  ...RESTORE_ORDER.map(check),
  check(LEAVE_ETCD),
];
