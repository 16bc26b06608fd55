using GitOpsKafka.Core.Kinds.Schemas.Rules;

namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>
/// Resolves the references that have no version, and so <em>follow</em> the Schema of their subject. The status of that
/// Schema supplies the version. The latest version of the subject would be wrong after a revert, and after another
/// client has registered a schema. Pure.
/// </summary>
public static class ReferencedVersions
{
    public const string ReferenceNotRegistered = nameof(ReferenceNotRegistered);

    /// <summary>Returns the subjects that the schema follows directly.</summary>
    public static IEnumerable<string> FollowedSubjects(this Schema schema) =>
        schema.Spec.References.Where(reference => reference.Version is null).Select(reference => reference.Subject);

    /// <summary>
    /// Returns the schema with the versions that it must reference now. If no Schema has registered a subject, the
    /// reference keeps its last version, or has none.
    /// </summary>
    /// <param name="observed">Must contain the live resource and the Schemas that it follows, if they exist.</param>
    public static Schema Resolve(this Schema schema, ObservedState observed)
    {
        if (!schema.FollowedSubjects().Any())
            return schema;
        var related = new LiveRelatedResources(observed);
        var own = (related.Find(schema.Key) as Schema)?.Status;
        return WithVersions(schema, reference =>
            SchemasOf(reference.Subject, schema, related).Max(other => RegisteredVersion(other.Status))
            ?? Recorded(own, reference)
        );
    }

    /// <summary>Returns a live schema with the versions that its status records.</summary>
    public static Schema AsRecorded(this Schema live) =>
        WithVersions(live, reference => Recorded(live.Status, reference));

    /// <summary>Returns the value of <see cref="SchemaStatus.References"/> for a resolved schema.</summary>
    public static IReadOnlyList<SchemaReference>? ToStatus(Schema schema) =>
        schema.Spec.References.Count == 0 ? null : schema.Spec.References;

    /// <summary>
    /// Blocks a registration until the schemas that it follows are registered. It would otherwise combine the new text
    /// with their previous versions, and a registry keeps every version.
    /// </summary>
    internal static Change Order(Change change, IReadOnlyList<Change> desired, ObservedState observed)
    {
        if (change is not { Blocked: null, IsInProgress: false, Desired.Value: Schema schema } || !MayRegister(change))
            return change;
        var related = new LiveRelatedResources(observed);
        var pending = FindChanged(schema, desired, observed) ?? FollowedThrough(schema, related).Find(IsUnsettled);
        if (pending is null)
            return change;
        var message = $"waiting until the referenced schema of subject {pending} is registered";
        return change with { Blocked = new BlockReason(OrderingBlocks.ReferenceChangePending, message) };

        bool IsUnsettled(string subject) =>
            SchemasOf(subject, schema, related).ToList() is [_, ..] others
            && others.TrueForAll(other => AwaitsRegistration(other, observed));
    }

    /// <summary>Returns a subject that the schema follows and that one of the changes may register, or null.</summary>
    internal static string? FindChanged(Schema schema, IEnumerable<Change> changes, ObservedState observed) =>
        FollowedThrough(schema, new LiveRelatedResources(observed))
            .Find(subject =>
                changes.Any(change =>
                    change.Desired?.Value is Schema other
                    && other.SubjectName == subject
                    && other.RegistryKey == schema.RegistryKey
                    && MayRegister(change)
                )
            );

    /// <summary>Also detects a pending change of a Schema that kubectl manages, which is no desired change.</summary>
    private static bool AwaitsRegistration(Schema schema, ObservedState observed)
    {
        var live = observed.Find(schema.Key)!;
        return ReconcileProgress.IsReconciling(live)
            || live.IsConditionTrue("Stalled")
            || !schema.AsRecorded().Spec.References.SequenceEqual(schema.Resolve(observed).Spec.References);
    }

    private static bool MayRegister(Change change) => SchemaKind.Instance.NeedsValidation(change);

    /// <summary>Returns the subjects that the schema follows directly or through other live Schemas.</summary>
    private static List<string> FollowedThrough(Schema schema, LiveRelatedResources related)
    {
        var subjects = schema.FollowedSubjects().ToList();
        for (var index = 0; index < subjects.Count; index++)
        {
            var next = SchemasOf(subjects[index], schema, related).SelectMany(FollowedSubjects);
            subjects.AddRange(next.Except(subjects, StringComparer.Ordinal).ToList());
        }

        return subjects;
    }

    /// <summary>A subject has two Schemas while its resource is renamed.</summary>
    private static IEnumerable<Schema> SchemasOf(string subject, Schema referrer, LiveRelatedResources related) =>
        related.WithSameKey(
            referrer with
            {
                Spec = referrer.Spec with { Subject = subject },
            },
            SubjectRules.BySubjectName
        );

    private static int? RegisteredVersion(SchemaStatus? status) =>
        status?.Id is { } id ? status.Ids?.FirstOrDefault(entry => entry.Id == id)?.Version ?? status.Version : null;

    private static int? Recorded(SchemaStatus? status, SchemaReference reference) =>
        status?.References?.FirstOrDefault(other => other with { Version = null } == reference)?.Version;

    private static Schema WithVersions(Schema schema, Func<SchemaReference, int?> versionOf)
    {
        var references = schema.Spec.References.Select(reference =>
            reference with
            {
                Version = reference.Version ?? versionOf(reference),
            }
        );
        return schema with { Spec = schema.Spec with { References = [.. references] } };
    }
}
