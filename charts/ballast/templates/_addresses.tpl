{{/*
Brokers advertise their old addresses until they restart, which can be days after an upgrade. Their
Services therefore keep the old ports, named was-ADVERTISED-LISTENING, until the coordinator removes
them (advertised_addresses.cpp). What a Service cannot keep is refused.
*/}}

{{/* Takes the root, and maps the names of the listeners that the coordinator has accepted to them. */}}
{{- define "ballast.accepted_listeners" -}}
{{- $listeners := dict -}}
{{- range include "ballast.accepted" . | fromYaml | dig "kafka" "listeners" list -}}
{{- $_ := set $listeners (toString .name) . -}}
{{- end -}}
{{- toJson $listeners -}}
{{- end }}

{{/* Takes the root, and maps the ports of accepted listeners to their types, if the values lack the port
or no longer have it on an internal listener. */}}
{{- define "ballast.former_ports" -}}
{{- $ports := dict -}}
{{- range omit (include "ballast.accepted_listeners" . | fromJson) "clients" -}}
{{- $_ := set $ports (toString (int .port)) .type -}}
{{- end -}}
{{- range .Values.kafka.listeners -}}
{{- if or (eq .type "internal") (ne "internal" (get $ports (toString (int .port)))) -}}
{{- $_ := unset $ports (toString (int .port)) -}}
{{- end -}}
{{- end -}}
{{- toJson $ports -}}
{{- end }}

{{/* Takes a listener and a broker's ID, or "" for the bootstrap address. It is HOST:PORT, or empty. */}}
{{- define "ballast.listener_address" -}}
{{- $listener := first . -}}
{{- $id := last . -}}
{{- $own := get (include "ballast.listener_brokers" $listener | fromJson) $id | default dict -}}
{{- with empty $id | ternary $listener.bootstrap ($own.advertised | default $listener.advertised) -}}
{{- $address := replace "{id}" $id . | replace "{port}" (toString $listener.port) -}}
{{- $port := 0 -}}
{{- range splitList ":" $address | last | splitList "+" -}}
{{- $port = add $port (int .) -}}
{{- end -}}
{{- splitList ":" $address | initial | join ":" }}:{{ $port -}}
{{- end -}}
{{- end }}

{{/* Takes the accepted listeners and an external one, whose Services lead to its port long before the
brokers demand its login. */}}
{{- define "ballast.check_exposure" -}}
{{- $new := last . -}}
{{- if and (ne $new.type "name") (not (contains "none" (toJson ($new.authentication | default "none")))) -}}
{{- range first . -}}
{{- if and (eq .type "internal") (not .authentication) (eq (int .port) (int $new.port)) -}}
{{- fail (printf "kafka.listeners: the listener %s would admit external clients without a login until the brokers restart, because the internal listener %s still has the port %d; choose another port" $new.name .name (int .port)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Takes the dict of ballast.listener_ports and a reason. */}}
{{- define "ballast.refuse_address" -}}
{{- fail (printf "kafka.listeners: the listener %s cannot change in place, because %s; add a second listener with another name, port and address, move the clients to it, and then remove this one" (first .).listener.name (last .)) -}}
{{- end }}

{{/* Takes the same dict. It compares with the accepted listener, so that a revert always passes. */}}
{{- define "ballast.check_address" -}}
{{- $old := include "ballast.listener_address" (list .accepted .id) -}}
{{- $reach := dict "nodeport" 1 "loadbalancer" 2 -}}
{{- $new_reach := get $reach .type | int -}}
{{- $live_type := dig "labels" "ballast.dev/listener-type" "" .live.metadata -}}
{{- if and $old .address (gt (get $reach .accepted.type | int) $new_reach) (gt (get $reach $live_type | int) $new_reach) -}}
{{- include "ballast.refuse_address" (list . (printf "the type %s would give up %s while clients are still sent there" .type $old)) -}}
{{- end -}}
{{- if and $old .id -}}
{{- $host := splitList ":" $old | initial | join ":" -}}
{{- $live := .live.metadata.annotations -}}
{{- $moves := and (not (hasPrefix (print $host ":") .address)) (hasPrefix (print $host ":") (get $live "ballast.dev/address" | default $old)) -}}
{{- if and (eq .type "tlsroute") (eq .accepted.type "tlsroute") (or $moves (ne (int .accepted.port) (int .listener.port))) -}}
{{- include "ballast.refuse_address" (list . (printf "its TLSRoute would stop serving %s while broker %s still advertises it" $old .id)) -}}
{{- end -}}
{{- $requested := list .live.spec.loadBalancerIP -}}
{{- range $key, $value := $live -}}
{{- if or (hasKey $.annotations $key) (hasPrefix "external-dns." $key) -}}
{{- $requested = append $requested $value -}}
{{- end -}}
{{- end -}}
{{- $pattern := printf "[\", ]%s[.]?[\", ]" (trimAll "[]" $host | regexQuoteMeta) -}}
{{- $kept := list .values.loadBalancerIP (values .annotations) | toJson | replace "{id}" .id -}}
{{- if and $moves (regexMatch $pattern (toJson $requested)) (not (regexMatch $pattern $kept)) -}}
{{- include "ballast.refuse_address" (list . (printf "its Service would give up %s while broker %s still advertises it" $host .id)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
The ports of a listener's Service. It takes a dict with name, listener, id, type, address, values and
annotations as in ballast.listener_service, `live` and `accepted` for a Service that is in use, and
`holders`, which maps node ports to Services.

Helm and kubectl merge ports by `port`, and the API server refuses a node port that appears twice. So
a node port keeps its `port` once it has one, and otherwise gets its own number, as it does from the
coordinator. Only a bootstrap Service has the listener's port, which clients inside Kubernetes use.
*/}}
{{- define "ballast.listener_ports" -}}
{{- $target := int .listener.port -}}
{{- $advertised := splitList ":" .address | last | int -}}
{{- $main := dict "name" .listener.name "port" (eq .type "loadbalancer" | ternary $advertised $target) "targetPort" $target -}}
{{- $node_port := .values.nodePort | default (eq .type "nodeport" | ternary $advertised 0) | int -}}
{{- if $node_port -}}
{{- $_ := set $main "nodePort" $node_port -}}
{{- $holder := get .holders (toString $node_port) -}}
{{- if and $holder (ne $holder .name) -}}
{{- fail (printf "kafka.listeners: the listener %s cannot give the node port %d to the Service %s, because %s still serves it; choose node ports that are not in use" .listener.name $node_port .name $holder) -}}
{{- end -}}
{{- end -}}
{{- $former := list -}}
{{- $key := empty .id | ternary $target $node_port -}}
{{- $live_key := 0 -}}
{{- if and .live .accepted -}}
{{- include "ballast.check_address" . -}}
{{- $old := dig "annotations" "ballast.dev/address" (include "ballast.listener_address" (list .accepted .id)) .live.metadata -}}
{{- $is_same := and (eq $old .address) (eq .type (dig "labels" "ballast.dev/listener-type" "" .live.metadata)) -}}
{{- range .live.spec.ports -}}
{{- $entry := dict "name" .name "port" (int .port) "targetPort" (int .targetPort) "nodePort" (int .nodePort) -}}
{{- $is_main := eq .name $.listener.name -}}
{{- if or (eq $entry.nodePort $node_port) (and $is_main (not .nodePort) (eq $entry.targetPort $target)) -}}
{{- $live_key = $entry.port -}}
{{- end -}}
{{- if and $is_main (not (and $is_same (eq $entry.targetPort $target))) -}}
{{- $_ := set $entry "name" (printf "was-%d-%d" (splitList ":" $old | last | int) $entry.targetPort) -}}
{{- end -}}
{{- if hasPrefix "was-" $entry.name -}}
{{- $former = append $former $entry -}}
{{- $key = eq $entry.port $key | ternary $node_port $key -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if eq .type "nodeport" -}}
{{- $_ := set $main "port" ($live_key | default $key) -}}
{{- end -}}
{{- $kept := dict -}}
{{- range $former -}}
{{- if ne .port $main.port -}}
{{- $has_node_port := and .nodePort (ne .nodePort $node_port) (has $.type (list "nodeport" "loadbalancer")) -}}
{{- $_ := set $kept .name (empty $has_node_port | ternary (omit . "nodePort") .) -}}
{{- else if and (ne .targetPort $target) (eq .targetPort (int $.accepted.port)) -}}
{{- include "ballast.refuse_address" (list $ (printf "%s would lead to the port %d while the brokers still listen on %d" $.address $target .targetPort)) -}}
{{- end -}}
{{- end -}}
{{- $ports := list $main -}}
{{- range $kept -}}
{{- $ports = append $ports . -}}
{{- end -}}
{{- toYaml $ports -}}
{{- end }}
