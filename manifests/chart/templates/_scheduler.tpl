{{/* The cluster's version as a tag. Managed clouds add a suffix of their own, and Argo CD leaves out the last number. */}}
{{- define "holdfast.clusterTag" -}}
{{- with regexFind "[0-9]+\\.[0-9]+(\\.[0-9]+)?" .Capabilities.KubeVersion.Version -}}
v{{ semver . }}
{{- else -}}
{{ fail (printf "cannot tell the version of kube-scheduler from the cluster's version %q. Set scheduler.image.tag" .Capabilities.KubeVersion.Version) }}
{{- end -}}
{{- end }}

{{/* By how many minor versions scheduler.image.tag is ahead of the cluster. Empty when either is unknown. */}}
{{- define "holdfast.schedulerSkew" -}}
{{- $tag := regexFind "^v?1\\.[0-9]+" .Values.scheduler.image.tag }}
{{- /* Without a cluster Helm knows no kinds, and makes a version up. */}}
{{- if and $tag (.Capabilities.APIVersions.Has "apps/v1/Deployment") -}}
{{ sub (semver $tag).Minor (semver (include "holdfast.clusterTag" .)).Minor }}
{{- end -}}
{{- end }}

{{- define "holdfast.schedulerImage" -}}
{{- $image := deepCopy .Values.scheduler.image }}
{{- if gt (include "holdfast.schedulerSkew" . | int) 0 }}
{{- fail (printf "scheduler.image.tag is %s, which is newer than the cluster (%s). Such a kube-scheduler can hang and place no pod. Set the tag to the cluster's version, or leave it empty" $image.tag .Capabilities.KubeVersion.Version) }}
{{- end }}
{{- if not (or $image.tag $image.digest) }}
{{- $_ := set $image "tag" (include "holdfast.clusterTag" .) }}
{{- end }}
{{- include "holdfast.image" $image }}
{{- end }}

{{/* Not empty if kube-scheduler's version is known to have the feature gate SchedulerPopFromBackoffQ. One that lacks a given gate does not start. */}}
{{- define "holdfast.hasBackoffGate" -}}
{{- $image := .Values.scheduler.image }}
{{- $tag := $image.tag }}
{{- if not (or $tag $image.digest) }}
{{- $tag = include "holdfast.clusterTag" . }}
{{- end }}
{{- regexFind "^v?1\\.3[3-8]\\b" ($tag | default "") }}
{{- end }}
