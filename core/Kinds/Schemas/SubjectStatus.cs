namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>Computes the status of a Schema. Pure.</summary>
public static class SubjectStatus
{
    /// <summary>Returns the status with updated conditions. It keeps the last reported schema ID and version.</summary>
    public static SchemaStatus Of(KubeObject live, Health health, DateTimeOffset now)
    {
        var previous = ResourceJson.TryRead<Schema>(live.Json)?.Status ?? new SchemaStatus();
        return Conditions.NextStatus(previous, live, health, now) with { RejectedAtLevel = null };
    }

    /// <summary>Returns the status of a schema that is registered.</summary>
    /// <param name="latestVersion">The latest version of the subject.</param>
    public static SchemaStatus Registered(
        KubeObject live,
        SchemaRegistration registration,
        int latestVersion,
        DateTimeOffset now
    ) =>
        Of(live, new Health.Ready("SchemaRegistered", DescribeVersion(registration, latestVersion)), now) with
        {
            Id = registration.Id,
            Version = latestVersion,
        };

    /// <summary>
    /// Returns the status of a schema that the registry rejected. The rejection remains until the schema, the
    /// subject or the compatibility level changes.
    /// </summary>
    /// <inheritdoc cref="Registered"/>
    public static SchemaStatus Rejected(KubeObject live, string message, int latestVersion, DateTimeOffset now) =>
        Of(live, new Health.Stalled(SchemaPlanning.RefusedByRegistry, message), now) with
        {
            Version = latestVersion == 0 ? null : latestVersion,
        };

    /// <summary>Returns the status of a blocked change. It marks an ID that belongs to another schema now.</summary>
    public static SchemaStatus Blocked(KubeObject live, BlockReason reason, SchemaIdLoss? loss, DateTimeOffset now)
    {
        var status = Of(live, new Health.Stalled(reason.Code, reason.Explanation), now);
        if (loss is not { IsReassigned: true } || status.Ids is not { } ids)
            return status;
        return status with
        {
            Ids = [.. ids.Select(entry => entry.Id == loss.Id ? entry with { Reassigned = true } : entry)],
        };
    }

    /// <summary>Returns the status of a registered schema that could not be checked.</summary>
    public static SchemaStatus Unknown(KubeObject live, string reason, string message, DateTimeOffset now) =>
        Of(live, new Health.Unknown(reason, message), now);

    /// <summary>Returns the status of a schema that another client has deleted from the registry.</summary>
    public static SchemaStatus Removed(KubeObject live, DateTimeOffset now)
    {
        var health = new Health.Stalled(
            ServiceReasons.SchemaNotRegistered,
            "the schema is no longer registered with the recorded ID"
        );
        return WithOnlyReady(Of(live, health, now));
    }

    /// <summary>Returns whether the status is the result of <see cref="Unknown"/>.</summary>
    public static bool IsUnknown(KubeObject live) =>
        live.IsCondition("Ready", "Unknown") && !live.IsConditionTrue("Reconciling");

    /// <summary>Returns the time since which the status reports a lost schema or lost IDs, or null.</summary>
    internal static string? LostSince(KubeObject live) =>
        (LiveRelatedResources.Read(live) as Schema)?.Status?.Conditions.Any(condition =>
            condition is { Type: "Ready", Reason: SchemaIdPlanning.SchemaIdsLost or ServiceReasons.SchemaNotRegistered }
        ) == true
            ? live.ConditionSince("Ready")?.ToString("O", CultureInfo.InvariantCulture)
            : null;

    /// <summary>
    /// Omits Reconciling and Stalled, because no change is in progress or has failed. The planner then still treats a
    /// difference as drift.
    /// </summary>
    private static SchemaStatus WithOnlyReady(SchemaStatus status) =>
        status with
        {
            Conditions = [.. status.Conditions.Where(condition => condition.Type == "Ready")],
        };

    /// <summary>
    /// Describes the version of the schema. A schema that was registered earlier does not become the latest version
    /// again, even if a commit reverts to it.
    /// </summary>
    private static string DescribeVersion(SchemaRegistration registration, int latestVersion) =>
        registration.Version == latestVersion
            ? $"the schema is version {registration.Version} of its subject"
            : $"the schema is version {registration.Version} of its subject, but clients that request the "
                + $"latest version get version {latestVersion}";
}
