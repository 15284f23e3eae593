{{- if and (include "ballast.enabled" .) (.Values.admissionPolicy).enabled }}
{{- /*
Lets the API server refuse an image whose Kafka or agent cannot read the cluster's data. Unlike the
coordinator, this also works during a rollback to a chart that has no such check: Helm deletes
the objects of the newer revision only after all updates have succeeded.
*/ -}}
{{- $name := include "ballast.name" . }}
{{- $policy := printf "%s-kafka-version.%s" $name .Release.Namespace }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $policy }}
  labels:
    {{- include "ballast.labels" (list . "kafka") | nindent 4 }}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ quote .Release.Namespace }}}
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets]
        resourceNames: [{{ $name }}-kafka, {{ $name }}-controller{{ include "ballast.pool_sets" . }}]
  variables:
    - name: oldest
      expression: "has(params.data) && 'oldest-kafka' in params.data ? params.data['oldest-kafka'] : '0.0'"
    - name: versions # of the new images; minor versions have one digit, so they compare as text
      expression: >-
        object.spec.template.spec.containers
        .filter(c, !oldObject.spec.template.spec.containers.exists(old, old.image == c.image))
        .map(c, c.image.find('-kafka-[0-9][.][0-9][.]').find('[0-9][.][0-9]'))
  validations:
    {{- $floor := sub (semver .Chart.AppVersion).Minor 1 }}
    - expression: >-
        !oldObject.spec.template.spec.containers.exists(old, old.image.contains(':{{ .Chart.AppVersion }}-kafka-')) ||
        !object.spec.template.spec.containers.exists(c, c.image.matches(':0[.][0-{{ sub $floor 1 }}][.][^/]*-kafka-'))
      message: >-
        Ballast goes back only one release at a time, so roll back to 0.{{ $floor }}.0 first;
        to go further at your own risk, first upgrade with admissionPolicy.enabled=false
    - expression: "variables.versions.all(v, v == '' || v >= variables.oldest)"
      messageExpression: >-
        'the data of this cluster needs Kafka ' + variables.oldest +
        ' or later; run helm upgrade with -f and your current values'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $policy }}
  labels:
    {{- include "ballast.labels" (list . "kafka") | nindent 4 }}
spec:
  policyName: {{ $policy }}
  validationActions: [Deny]
  paramRef: {name: {{ $name }}-born, namespace: {{ quote .Release.Namespace }}, parameterNotFoundAction: Allow}
{{- end }}
