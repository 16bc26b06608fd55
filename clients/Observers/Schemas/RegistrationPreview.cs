using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Clients.Observers.Schemas;

/// <summary>Finds out whether a registry would register a schema that is not a version of its subject.</summary>
/// <param name="versions">The versions of the subject, in ascending order. Empty for a new subject.</param>
internal sealed class RegistrationPreview(
    IRegistryQueries queries,
    Schema schema,
    ImmutableArray<int> versions,
    PreviewContext context
)
{
    private string Subject => schema.SubjectName;

    public async Task<ChangePreview> RunAsync(CancellationToken cancellationToken)
    {
        var missing = await CheckReferencesAsync(cancellationToken);
        if (missing is { Rejection: not null })
            return missing;
        if (versions.IsEmpty)
            return missing ?? await CheckFirstVersionAsync(cancellationToken);
        if (await queries.GetEffectiveLevelAsync(Subject, cancellationToken) is not { } current)
            return ChangePreview.NotChecked("the registry reports no compatibility level");

        var levels = FindPossibleLevels(current);
        var preview = missing ?? await TestAsync(current, levels, cancellationToken);
        return preview.Unchecked is not null && levels is [var level]
            ? await CompareAvroAsync(level, cancellationToken) ?? preview
            : preview;
    }

    /// <returns>Null if every referenced version exists.</returns>
    private async Task<ChangePreview?> CheckReferencesAsync(CancellationToken cancellationToken)
    {
        ChangePreview? pending = null;
        foreach (var reference in schema.Spec.References)
        {
            if (
                reference.Version is { } version
                && await queries.ReadVersionAsync(reference.Subject, version, cancellationToken) is not null
            )
                continue;
            var name = reference.Version is null
                ? $"the Schema of subject {reference.Subject}"
                : $"version {reference.Version} of subject {reference.Subject}";
            // A registry does not reuse the number of a deleted version.
            var used = await queries.ListVersionsAsync(reference.Subject, includeDeleted: true, cancellationToken);
            var isNext = reference.Version is null || reference.Version == used.LastOrDefault() + 1;
            if (!isNext || !IsRegisteredByPlan(reference.Subject))
                return ChangePreview.Rejected($"it references {name}, which neither exists nor is part of this plan");
            pending ??= ChangePreview.NotChecked(
                $"it references {name}, which this plan registers; to check it, merge that schema first"
            );
        }

        return pending;
    }

    /// <summary>Includes earlier changes that are not complete.</summary>
    private bool IsRegisteredByPlan(string subject)
    {
        var planned = context
            .Plan.Changes.Where(change => change.Effects.OfType<SchemaEffect.RegisterSchema>().Any())
            .Select(change => change.Desired?.Value);
        var live = new LiveRelatedResources(context.Observed);
        return planned
            .Concat(context.Plan.Outstanding.Select(work => live.Find(work.Key)))
            .OfType<Schema>()
            .Any(other => other.SubjectName == subject && other.RegistryKey == schema.RegistryKey);
    }

    /// <summary>The first version meets every level, so only its syntax matters.</summary>
    private async Task<ChangePreview> CheckFirstVersionAsync(CancellationToken cancellationToken)
    {
        var test = await queries.TestAsync(Subject, null, schema.Spec, cancellationToken);
        if (test.Result != SchemaTestResult.Compatible)
            return ChangePreview.Rejected(Explain("the schema is not valid", test));
        // The rules have parsed an Avro schema.
        if (schema.Spec.Type == SchemaType.Avro)
            return ChangePreview.Accepted;

        // Apicurio Registry reports any text as compatible with a subject that does not exist.
        var malformed = schema.Spec with { Schema = "{" };
        var control = await queries.TestAsync(Subject, null, malformed, cancellationToken);
        return control.Result == SchemaTestResult.Compatible
            ? ChangePreview.NotChecked("the registry does not check the syntax of the first version of a subject")
            : ChangePreview.Accepted;
    }

    /// <summary>
    /// Returns the level under which a worker registers the schema. There are two if the subject inherits a level that
    /// the plan changes, because the changes of two resources have no order.
    /// </summary>
    private List<SchemaCompatibility> FindPossibleLevels(SchemaCompatibility current)
    {
        if (schema.Spec.Compatibility is { } own)
            return [own];
        if (ServerPolicy.ForKindOf(schema.RegistryKey).KeepsUndeclared)
            return [current];

        // In a SchemaRegistry, a worker removes the level of a subject whose manifest has none.
        var inherited = context.Observed.Registries.GetValueOrDefault(schema.RegistryKey)?.Compatibility ?? current;
        var change = context.Plan.Changes.FirstOrDefault(other => other.Key == schema.RegistryKey);
        return change?.Desired?.Value is SchemaRegistry desired && desired.Spec.Compatibility != inherited
            ? [inherited, desired.Spec.Compatibility]
            : [inherited];
    }

    private async Task<ChangePreview> TestAsync(
        SchemaCompatibility current,
        List<SchemaCompatibility> levels,
        CancellationToken cancellationToken
    )
    {
        var evidence = new CompatibilityEvidence(current, versions, FailedVersion: null);
        var test = new SchemaTest(SchemaTestResult.Compatible);
        foreach (
            var version in levels.SelectMany(level => CompatibilityEvidence.VersionsFor(level, versions)).Distinct()
        )
        {
            test = await queries.TestAsync(Subject, version, schema.Spec, cancellationToken);
            if (test.Result == SchemaTestResult.Invalid)
                return await ExplainInvalidAsync(version, test, cancellationToken);
            if (test.Result == SchemaTestResult.Incompatible)
            {
                evidence = evidence with { FailedVersion = version };
                break;
            }
        }

        if (levels.TrueForAll(level => evidence.Meets(level) == true))
            return ChangePreview.Accepted;
        if (levels.TrueForAll(level => evidence.Meets(level) == false))
            return ChangePreview.Rejected(Explain(DescribeBreak(levels[^1], evidence.FailedVersion!.Value), test));
        return ChangePreview.NotChecked(
            $"the registry tests under the current level {Print.EnumValue(current)}, but this plan sets "
                + $"{Print.EnumValue(levels[^1])}; to check the schema, merge the level first"
        );
    }

    /// <summary>
    /// Apicurio Registry ignores references in a test, but not in a registration. It then reports a valid schema as
    /// invalid, or fails with an internal error.
    /// </summary>
    private async Task<ChangePreview> ExplainInvalidAsync(
        int version,
        SchemaTest test,
        CancellationToken cancellationToken
    )
    {
        var registered = await queries.ReadVersionAsync(Subject, version, cancellationToken);
        var hasReferences = schema.Spec.References.Count > 0 || registered?.References.Count > 0;
        return hasReferences && ServerPolicy.IsExternal(schema.RegistryKey)
            ? ChangePreview.NotChecked(Explain("the schema is not valid, or the registry cannot test references", test))
            : ChangePreview.Rejected(Explain("the schema is not valid", test));
    }

    /// <summary>Finds a breaking change that the registry could not test for.</summary>
    private async Task<ChangePreview?> CompareAvroAsync(SchemaCompatibility level, CancellationToken cancellationToken)
    {
        if (schema.Spec.Type != SchemaType.Avro)
            return null;
        foreach (var version in CompatibilityEvidence.VersionsFor(level, versions))
        {
            if (
                await queries.ReadVersionAsync(Subject, version, cancellationToken) is { } registered
                && CompatibilityEvidence.FindAvroProblem(registered, schema.Spec, level) is { } problem
            )
                return ChangePreview.Rejected($"{DescribeBreak(level, version)}: {problem}");
        }

        return null;
    }

    private string DescribeBreak(SchemaCompatibility level, int version) =>
        $"the schema breaks the {Print.EnumValue(level)} compatibility of subject {Subject}"
        + (version == versions[^1] ? "" : $" with version {version}");

    private static string Explain(string problem, SchemaTest test) =>
        test.Message.Length == 0 ? problem : $"{problem}: {test.Message}";
}
