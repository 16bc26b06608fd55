using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Backups.Status;

/// <summary>Finds the reason why a backup pod or a restore pod does not run, in the status of the pod. Pure.</summary>
public static class PodProblems
{
    /// <summary>A new pod is unschedulable for a while if its volume or its node is being provisioned.</summary>
    private static readonly TimeSpan SchedulingGrace = TimeSpan.FromMinutes(1);

    /// <summary>Returns whether the pod's program has been started at least once.</summary>
    public static bool HasStarted(KubeObject? pod) =>
        ContainerOf(pod) is { } container
        && (Find(container, "state", "waiting") is null || Find(container, "lastState", "terminated") is not null);

    /// <returns>Null if the pod runs, is starting or does not exist.</returns>
    internal static Health? Find(KubeObject? pod, DateTimeOffset now)
    {
        if (pod is null or { IsTerminating: true })
            return null;

        var name = pod.Key.Name;
        if (pod.IsCondition("PodScheduled", "False") && now - pod.ConditionSince("PodScheduled") > SchedulingGrace)
        {
            var condition = pod.At("status", "conditions")!
                .Value.EnumerateArray()
                .First(candidate => Text(candidate, "type") == "PodScheduled");
            return new Health.Stalled(
                "PodUnschedulable",
                $"pod {name} cannot be scheduled: {Text(condition, "message")}"
            );
        }

        if (ContainerOf(pod) is not { } container)
            return null;

        return Text(container, "state", "waiting", "reason") switch
        {
            "ErrImagePull" or "ImagePullBackOff" or "ErrImageNeverPull" or "InvalidImageName" => new Health.Stalled(
                "ImagePullFailed",
                $"pod {name} cannot pull {Text(container, "image")}; check spec.image, and create the image pull "
                    + $"Secret in namespace {pod.Key.Namespace}"
            ),
            "CrashLoopBackOff" when Text(container, "lastState", "terminated", "reason") == "OOMKilled" =>
                new Health.Stalled("PodFailing", $"pod {name} ran out of memory; raise spec.resources.limits.memory"),
            "CrashLoopBackOff" => new Health.Stalled(
                "PodFailing",
                $"pod {name} keeps failing; see kubectl logs --previous --namespace {pod.Key.Namespace} {name}"
            ),
            "CreateContainerConfigError" or "CreateContainerError" => new Health.Stalled(
                "PodFailing",
                $"pod {name} cannot start: {Text(container, "state", "waiting", "message")}"
            ),
            _ => null,
        };
    }

    private static JsonElement? ContainerOf(KubeObject? pod)
    {
        if (pod?.At("status", "containerStatuses") is not { ValueKind: JsonValueKind.Array } containers)
            return null;

        foreach (var container in containers.EnumerateArray())
        {
            if (Text(container, "name") == ReservedPodNames.Container)
                return container;
        }

        return null;
    }

    private static string? Text(JsonElement owner, params ReadOnlySpan<string> path) => Find(owner, path)?.ToString();

    private static JsonElement? Find(JsonElement value, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
        {
            if (value.ValueKind != JsonValueKind.Object || !value.TryGetProperty(name, out value))
                return null;
        }

        return value;
    }
}
