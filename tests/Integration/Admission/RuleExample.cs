using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>
/// A write that violates a rule, or a similar write that satisfies it, in a form that can be sent to an API server.
/// Immutable.
/// </summary>
internal sealed record RuleExample(RuleCase Case, bool IsBad)
{
    /// <summary>The new object, or null for a delete.</summary>
    public Resource? New => Input.New;

    /// <summary>
    /// The live object before the write, or null for a create. A new object has no status, so an example with a status
    /// counts as an update.
    /// </summary>
    public Resource? Old => Input.Old ?? (ResourceManifest.StatusOf(Input.Subject) is null ? null : Input.New);

    /// <summary>
    /// All resources that must exist before the write. Terminating resources are omitted, because no rule considers
    /// them.
    /// </summary>
    public IEnumerable<Resource> LiveResources => Old is null ? RelatedResources : [.. RelatedResources, Old];

    /// <summary>Whether a delete has the propagation policy <c>Orphan</c>.</summary>
    public bool OrphansDependents => Input.OrphansDependents;

    private RuleInput Input => IsBad ? Case.Bad : Case.Good;

    private IEnumerable<Resource> RelatedResources =>
        ResourceKinds
            .All.SelectMany(kind => Input.Related.InAllNamespaces(kind.Name))
            .Where(other => other.Metadata.DeletionTimestamp is null && other.Key != Input.Subject.Key);

    /// <summary>Compares a response with what the rule requires.</summary>
    /// <returns>A short description of the outcome, or null if the response contradicts the rule.</returns>
    public string? Classify(KubectlResponse response) => IsBad ? ClassifyBad(response) : ClassifyGood(response);

    public override string ToString() => $"{Case.Id}, {(IsBad ? "bad" : "good")} example of \"{Case.Message}\"";

    private string? ClassifyBad(KubectlResponse response) =>
        Case.Severity == Severity.Warn
            ? (response.Warnings.Contains(Case.Message, StringComparison.Ordinal) ? "warned" : null)
        : response.Rejection is not { } rejection ? null
        : rejection.Contains(Case.Message, StringComparison.Ordinal) ? "rejected"
        : IsSchemaRejection(rejection) ? "rejected by the schema"
        : IsCelRejection(rejection) ? "rejected by its CEL rule"
        : null;

    /// <summary>The API server prints the field's type instead of its value. <c>CelTests</c> compares the messages.</summary>
    private bool IsCelRejection(string rejection) =>
        !rejection.Contains("admission webhook", StringComparison.Ordinal)
        && rejection.Contains($"[{Case.Id}]", StringComparison.Ordinal);

    /// <summary>
    /// Classifies the response to an example that satisfies this rule. Another rule may still reject it, provided that
    /// the rule set does so too.
    /// </summary>
    private string? ClassifyGood(KubectlResponse response) =>
        response.IsAllowed != RuleSet.Validate(Input).IsAllowed ? null
        : response.IsAllowed ? "passed"
        : "rejected by another rule";

    /// <summary>
    /// Returns whether the API server rejected the object against the schema, which it checks before it calls the
    /// webhook. For a duplicate list item, the message omits the field.
    /// </summary>
    private bool IsSchemaRejection(string rejection)
    {
        var path = Case.Message.Split(": ")[0];
        var itemEnd = path.LastIndexOf(']') + 1;
        var itemPath = itemEnd == 0 ? path : path[..itemEnd];
        return !rejection.Contains($"[{Case.Id}]", StringComparison.Ordinal)
            && rejection.Contains(itemPath, StringComparison.Ordinal);
    }
}
