namespace GitOpsKafka.Worker.Migrations;

/// <summary>
/// Converts the annotations in which the releases up to 0.2.0 recorded the origin of a manifest. They stay on the
/// resource until its next apply. Pure.
/// </summary>
internal static class OriginAnnotations
{
    /// <summary>
    /// Returns the record that <see cref="AcceptanceLoop"/> stores, or null if the resource needs none. Any other write
    /// of the status can come first, so it must include that record too.
    /// </summary>
    public static AppliedManifest? Convert(KubeObject live)
    {
        if (live.Status.Field(AppliedManifest.Field) is not null || Read(live, "change") is not { } changeId)
            return null;
        var commit = live.Annotation(MetadataKeys.Commit) ?? "";

        // The annotation changed-in was omitted if it had the last applied commit.
        var record = AppliedManifest.For(live) with
        {
            ChangeId = changeId,
            ChangedIn = Read(live, "changed-in") ?? commit,
        };

        // Only the path can contain spaces.
        if (Read(live, "file")?.Split(' ', 3) is not [var repository, var branch, var path])
            return record;
        return record with { Repository = repository, Branch = branch, File = path, FileCommit = commit };
    }

    /// <summary>Returns the value for the <see cref="DefaultsRecord"/>, or null if the resource has none.</summary>
    public static string? DefaultsHashOf(KubeObject live) => Read(live, "defaults-hash", subdomain: "setup.");

    private static string? Read(KubeObject live, string name, string subdomain = "") =>
        live.Annotation(subdomain + MetadataKeys.Prefix + name);
}
