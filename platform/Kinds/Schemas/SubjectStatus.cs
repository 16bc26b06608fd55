using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Schemas;

/// <summary>Computes the status of a Schema. Pure.</summary>
public static class SubjectStatus
{
    /// <summary>Returns the status with updated conditions. It keeps the last reported schema ID and version.</summary>
    public static SchemaStatus Of(KubeObject live, Health health, DateTimeOffset now)
    {
        var previous = ResourceJson.TryRead<Schema>(live.Json)?.Status ?? new SchemaStatus();
        return previous with
        {
            ObservedGeneration = live.Generation,
            Conditions = Conditions.Next(previous.Conditions, health, live.Generation, now),
            Commit = live.Annotation(MetadataKeys.Commit),
        };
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
    /// Returns the status of a schema that the registry rejected. The rejection remains until the schema changes or
    /// another client changes the subject.
    /// </summary>
    /// <inheritdoc cref="Registered"/>
    public static SchemaStatus Rejected(KubeObject live, string message, int latestVersion, DateTimeOffset now) =>
        Of(live, new Health.Stalled(SchemaPlanning.RefusedByRegistry, message), now) with
        {
            Version = latestVersion == 0 ? null : latestVersion,
        };

    /// <inheritdoc cref="MissingParent.HealthOf"/>
    public static SchemaStatus? WithoutRegistry(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        MissingParent.HealthOf(live, observed) is { } health && ResourceJson.TryRead<Schema>(live.Json) is not null
            ? Of(live, health, now)
            : null;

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
