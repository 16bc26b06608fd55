using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using k8s.Models;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>Compares what the status of a ready resource claims with what the servers contain.</summary>
internal static class StatusClaims
{
    public static IEnumerable<Failure> Check(StepRecord step, ResourceSet live, ResourceKey key)
    {
        var resource = live[key];
        if (!resource.HasCondition("Ready") || resource.Field("metadata", "deletionTimestamp").Exists())
            return [];
        var claims = OfStatus(step, live, key);
        // Ready describes the applied spec. A blocked or observed resource is allowed to differ from it.
        if (!resource.HasCondition("Blocked") && !live.IsOnlyObserved(key))
            claims = claims.Concat(OfSpec(step.After, live, key));
        return claims
            .Where(IsFalse)
            .Select(claim => new Failure(
                $"rest: a ready {key.Kind} is wrong about {claim.What.Split(' ')[0]}",
                $"{key} claims that {claim.What} is {claim.Claimed}, but it is {claim.Actual ?? "absent"}"
            ));
    }

    /// <summary>Returns how the servers differ from the spec of a resource, whatever its status reports.</summary>
    public static IEnumerable<string> FindDifferences(PlatformSnapshot snapshot, ResourceSet live, ResourceKey key) =>
        OfSpec(snapshot, live, key)
            .Where(IsFalse)
            .Select(claim => $"{claim.What} is {claim.Actual ?? "absent"} instead of {claim.Claimed}");

    private static bool IsFalse(Claim claim) =>
        claim.Claimed is not null && !string.Equals(claim.Claimed, claim.Actual, StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<Claim> OfStatus(StepRecord step, ResourceSet live, ResourceKey key)
    {
        var snapshot = step.After;
        var status = live[key].Field("status");
        var own = live.ObjectsOf(key).Select(snapshot.Get).FirstOrDefault();
        var cluster = snapshot.Get($"{live.ServerOf(key)}/cluster");
        return key.Kind switch
        {
            "KafkaTopic" =>
            [
                new("partitions", status.TextAt("partitions"), own.TextAt("partitions")),
                new("replicationFactor", status.TextAt("replicationFactor"), own.TextAt("replicationFactor")),
            ],
            "KafkaConnector" when step.IsImpaired && status.TextAt("state") == "UNKNOWN" => [],
            "KafkaConnector" => [new("state", status.TextAt("state"), own.TextAt("state"))],
            "KafkaUser" when status.TextAt("secret") is { } secret =>
            [
                Exists("secret", snapshot.Get($"kubernetes/Secret/{key.Namespace}/{secret}")),
            ],
            "KafkaCluster" =>
            [
                new("desiredBrokers", status.TextAt("desiredBrokers"), $"{cluster.Items("brokers").Count}"),
                new("readyBrokers", status.TextAt("readyBrokers"), $"{cluster.Items("brokers").Count}"),
                new("clusterId", status.TextAt("clusterId"), cluster.TextAt("id")),
            ],
            "ExternalKafkaCluster" =>
            [
                new("brokers", status.TextAt("brokers"), $"{cluster.Items("brokers").Count}"),
                new("clusterId", status.TextAt("clusterId"), cluster.TextAt("id")),
            ],
            _ => [new("readyReplicas", status.TextAt("readyReplicas"), $"{CountReadyPods(snapshot, key)}")],
        };
    }

    private static IEnumerable<Claim> OfSpec(PlatformSnapshot snapshot, ResourceSet live, ResourceKey key)
    {
        var spec = live[key].Field("spec");
        var objects = live.ObjectsOf(key).Select(snapshot.Get).ToList();
        var own = objects.FirstOrDefault();
        var existence = objects.Select(json => Exists("existence", json));
        var config = spec.Entries("config")
            .Select(entry => new Claim($"config {entry.Key}", entry.Value, own.TextAt("config", entry.Key)));
        return key.Kind switch
        {
            "KafkaTopic" =>
            [
                .. existence,
                .. config,
                new("partitions", spec.TextAt("partitions"), own.TextAt("partitions")),
                new("replicationFactor", spec.TextAt("replicationFactor"), own.TextAt("replicationFactor")),
            ],
            "KafkaConnector" =>
            [
                .. existence,
                .. config.Where(claim => !claim.Claimed!.Contains("${", StringComparison.Ordinal)),
                new("class", spec.TextAt("class"), own.TextAt("config", "connector.class")),
                new("tasksMax", spec.TextAt("tasksMax"), own.TextAt("config", "tasks.max")),
                new("state", spec.TextAt("state"), own.TextAt("state")),
            ],
            "KafkaMirror" =>
            [
                .. existence,
                .. objects.Select(json => new Claim("state", spec.TextAt("state"), json.TextAt("state"))),
            ],
            "KafkaGroup" => config,
            "Schema" => [.. existence, new("compatibility", spec.TextAt("compatibility"), own.TextAt("compatibility"))],
            "KafkaUser" when !spec.Field("authentication", "rotation").Exists() =>
            [
                new("acls", $"{CountAcls(spec)}", $"{own.Items("acls").Count}"),
                .. spec.Entries("quotas").Select(quota => OfQuota(quota.Key, quota.Value!, own)),
                new(
                    "password",
                    spec.TextAt("authentication", "type") == "scram-sha-512" ? "True" : null,
                    $"{own.Items("mechanisms").Count > 0}"
                ),
            ],
            "KafkaCluster" =>
            [
                new(
                    "brokers",
                    $"{spec.Items("brokerPools").Append(spec.Field("brokers")).Sum(pool => pool.Number("replicas"))}",
                    $"{snapshot.Get($"{live.ServerOf(key)}/cluster").Items("brokers").Count}"
                ),
            ],
            _ => [],
        };
    }

    private static Claim OfQuota(string field, string quantity, JsonElement principal) =>
        new(
            $"quota {field}",
            $"{(double)new ResourceQuantity(quantity).ToDecimal()}",
            principal.TextAt("quotas", JsonNamingPolicy.SnakeCaseLower.ConvertName(field))
        );

    private static int CountAcls(JsonElement spec) =>
        (
            from acl in spec.Items("acls")
            from operation in acl.Items("operations")
            select (
                operation.ToString(),
                acl.TextAt("resource", "type"),
                acl.TextAt("resource", "name"),
                acl.TextAt("resource", "patternType") ?? "literal",
                acl.TextAt("permission") ?? "allow",
                acl.TextAt("host") ?? "*"
            )
        )
            .Distinct()
            .Count();

    private static int CountReadyPods(PlatformSnapshot snapshot, ResourceKey key) =>
        snapshot
            .Under($"kubernetes/Pod/{key.Namespace}/")
            .Count(pod =>
                pod.Value.HasCondition("Ready") && WriteMatching.OwnersInKubernetes(snapshot, pod.Key).Contains(key)
            );

    private static Claim Exists(string what, JsonElement json) =>
        new(what, "present", json.Exists() ? "present" : null);

    /// <param name="Claimed">Null if the resource makes no such claim.</param>
    private sealed record Claim(string What, string? Claimed, string? Actual);
}
