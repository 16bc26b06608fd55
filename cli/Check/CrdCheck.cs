using GitOpsKafka.Cli.Install;

namespace GitOpsKafka.Cli.Check;

/// <summary>Compares the installed CRDs with those of the CLI.</summary>
internal static class CrdCheck
{
    private const string Remedy = "upgrade the installation, or run 'kubectl apply --server-side -k manifests/crds'";

    public static async Task<CheckResult> RunAsync(string name, IKubernetesApi api, CancellationToken cancellationToken)
    {
        CheckResult? warning = null;
        foreach (var expected in InstallManifests.Crds)
        {
            var crd = expected.Key.Name;
            var live = await api.GetAsync(expected.Key, cancellationToken);
            if (live is null || !live.IsConditionTrue("Established"))
                return CheckResult.Failed(name, $"{crd} is missing or not established", Remedy);
            if (FindSchema(live) is not { } schema)
                return CheckResult.Failed(name, $"{crd} does not serve {ResourceKinds.Version}", Remedy);
            if (FindOtherStoredVersion(live) is { } stored)
                warning ??= CheckResult.Warning(name, $"{crd} has objects of version {stored}", "upgrade the CLI");
            if (FindMissingField(FindSchema(expected), schema, "") is { } field)
                warning ??= CheckResult.Warning(name, $"{crd} is older than the CLI, and lacks {field}", Remedy);
        }

        return warning
            ?? CheckResult.Passed(
                name,
                $"{InstallManifests.Crds.Count()} CRDs serve and store {ResourceKinds.Version}"
            );
    }

    /// <summary>Returns the schema of the CLI's API version, or null if that version is not served.</summary>
    private static JsonNode? FindSchema(KubeObject crd)
    {
        var versions = crd.ToNode()["spec"]!["versions"]!.AsArray();
        var version = versions.FirstOrDefault(entry => (string?)entry!["name"] == ResourceKinds.Version);
        return (bool?)version?["served"] == true ? version!["schema"]?["openAPIV3Schema"] : null;
    }

    private static string? FindOtherStoredVersion(KubeObject crd) =>
        crd
            .Status.Field("storedVersions")
            ?.EnumerateArray()
            .Select(version => version.GetString())
            .FirstOrDefault(version => version != ResourceKinds.Version);

    /// <summary>Returns the path of the first field that the API server would drop, or null if there is none.</summary>
    private static string? FindMissingField(JsonNode? expected, JsonNode? actual, string path)
    {
        if (expected is not JsonObject schema)
            return null;
        if (actual is not JsonObject)
            return path.TrimStart('.');
        foreach (var (field, child) in schema["properties"]?.AsObject() ?? [])
        {
            if (FindMissingField(child, actual["properties"]?[field], $"{path}.{field}") is { } missing)
                return missing;
        }

        return FindMissingField(schema["items"], actual["items"], $"{path}[]")
            ?? FindMissingField(schema["additionalProperties"], actual["additionalProperties"], $"{path}[]");
    }
}
