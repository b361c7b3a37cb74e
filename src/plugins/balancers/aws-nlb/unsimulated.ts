import type { Member } from '../../../model/inventory.js';
import { below } from '../../../model/place.js';
import { numberOf, textOf } from '../../../input/read/balancers/api-fields.js';
import { anyOf, EFFECT, type Unsimulated } from '../../../input/read/balancers/unsimulated.js';
import type { Route } from './balancer.js';

export const CROSS_ZONE = 'load_balancing.cross_zone.enabled';

/** Attributes and fields of the ELBv2 API that are simulated, reported by value, or irrelevant to maintenance. */
const ATTRIBUTES = anyOf(`${CROSS_ZONE} deregistration_delay.timeout_seconds deregistration_delay.connection_termination.enabled
  target_health_state.unhealthy.connection_termination.enabled target_health_state.unhealthy.draining_interval_seconds tcp.idle_timeout.seconds
  target_group_health.* stickiness.* *_logs.s3.* deletion_protection.enabled dns_record.client_routing_policy ipv6.deny_all_igw_traffic
  load_balancing.algorithm.* preserve_client_ip.enabled proxy_protocol_v2.enabled secondary_ips.* slow_start.* zonal_shift.config.enabled`);
const FIELDS =
  anyOf(`*Arn *Arns *Name Protocol ProtocolVersion Port VpcId HealthCheckProtocol HealthCheckPort HealthCheckEnabled HealthCheckPath
  HealthCheckIntervalSeconds HealthCheckTimeoutSeconds HealthyThresholdCount UnhealthyThresholdCount Matcher TargetType IpAddressType
  Certificates SslPolicy DefaultActions AlpnPolicy MutualAuthentication CanonicalHostedZoneId CreatedTime Scheme State Type AvailabilityZones
  SecurityGroups CustomerOwnedIpv4Pool EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic EnablePrefixForIpv6SourceNat IpamPools`);

/** The settings of one target group that could change the result and are not simulated (ELBv2 API, TargetGroupAttribute). */
export function unsimulatedOf({ balancer, group, listener, attributes }: Route, members: readonly Member[] = []): Unsimulated[] {
  const found: Unsimulated[] = [];
  for (const [setting, { value, place }] of attributes.flatMap(({ values }) => [...values]))
    if (setting.startsWith('target_group_health.') && Number(value) > 1) found.push({ setting, effect: EFFECT.minimum, place });
    else if (!ATTRIBUTES.test(setting)) found.push({ setting, effect: EFFECT.unknown, place });
  for (const { value, place } of [balancer, listener, group].flatMap((object) => object ?? []))
    for (const setting of Object.keys(value))
      if (!FIELDS.test(setting)) found.push({ setting, effect: EFFECT.unknown, place: below(place, setting) });
  // The target group's attributes come first and override the balancer's.
  const crossZone = attributes.flatMap(({ values }) => values.get(CROSS_ZONE) ?? []).find(({ value }) => /^(?:true|false)$/.test(value));
  const zones = balancer?.value['AvailabilityZones'];
  if (crossZone?.value === 'false' && !(Array.isArray(zones) && zones.length === 1))
    found.push({ setting: `${CROSS_ZONE}=false`, effect: 'a client reaches only the targets of one zone', place: crossZone.place });
  const checked = group && numberOf(group, 'HealthCheckPort');
  const ports = members.length > 0 ? members.map(({ port }) => port) : [group && numberOf(group, 'Port')?.value];
  if (checked && ports.some((port) => port !== undefined && port !== checked.value))
    found.push({ setting: 'HealthCheckPort', effect: EFFECT.otherTarget, place: checked.place });
  const protocol = listener && textOf(listener, 'Protocol');
  if (protocol?.value === 'TLS')
    found.push({ setting: 'a TLS listener', effect: 'it is treated as a TCP listener', place: protocol.place });
  return found;
}
