using GitOpsKafka.Tests.Integration.Admission;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Integration.UpdateRules;

/// <summary>An edit from the rule unit tests that violates an update rule, in its own namespace. Immutable.</summary>
internal sealed record UpdateExample(RuleCase Case)
{
    /// <summary>The commit of the live resources. It has the source of the live platform.</summary>
    public static Commit FirstCommit { get; } =
        new(
            ResourceKey.Of("GitSource", "gitopskafka", "platform"),
            "",
            "main",
            new string('a', 40),
            "",
            "",
            "",
            DateTimeOffset.UnixEpoch,
            0
        );

    /// <summary>The address of external servers, at which nothing listens.</summary>
    public static LoopbackPort ClosedPort { get; } = LoopbackPort.Reserve();

    /// <summary>PO-14 applies only to kubectl. For a commit, the planner blocks the change instead.</summary>
    public static IEnumerable<RuleInfo> Rules =>
        RuleSet.All.Where(rule => rule.Moment == RuleMoment.Transition && rule.Id != "PO-14");

    /// <summary>For each update rule and kind, the first example that is a valid commit.</summary>
    public static IReadOnlyList<UpdateExample> All { get; } =
    [
        .. RuleCases
            .All.Where(ruleCase => ruleCase.Bad is { Old: not null, New: not null, Time: null })
            .Where(ruleCase => Rules.Any(rule => rule.Id == ruleCase.Id))
            .Select(ruleCase => new UpdateExample(ruleCase))
            .Where(example => example.IsInOneNamespace && example.NeedsOldResource)
            .Where(example => example.ToRevision(FirstCommit).IsValid)
            .DistinctBy(example => example.Namespace),
    ];

    public string Namespace => $"{Case.Id}-{Case.Bad.Subject.Kind}".ToLowerInvariant();

    public ResourceKey Key => ResourceKey.Of(Case.Bad.Subject.Kind, Namespace, Case.Bad.Subject.Metadata.Name);

    /// <summary>The edited resource, without a status.</summary>
    public KubeObject New => WithoutStatus(ToObject(Case.Bad.New!, useWebhook: true));

    /// <summary>
    /// The resources before the edit, with their statuses and their commits. They bypass the webhook. The related ones
    /// belong to another source, because a commit that also breaks them is rejected before any update rule applies.
    /// </summary>
    public IEnumerable<(KubeObject Resource, Commit Commit)> Live =>
        Related
            .Select(resource =>
                (resource, FirstCommit with { Source = ResourceKey.Of("GitSource", Namespace, "other") })
            )
            .Append((ToObject(Case.Bad.Old!, useWebhook: false), FirstCommit));

    /// <summary>The name of the file with the edited resource.</summary>
    public string File => $"{Namespace}.json";

    /// <summary>Some ids also have a state rule, whose examples need no old resource.</summary>
    private bool NeedsOldResource =>
        !RuleSet.Validate(Case.Bad with { Old = null }).Violations.Any(violation => $"{violation}" == Case.Message);

    private IEnumerable<Resource> RelatedResources =>
        ResourceKinds
            .All.SelectMany(kind => Case.Bad.Related.InAllNamespaces(kind.Name))
            .Where(resource => resource.Key != Case.Bad.Subject.Key);

    private bool IsInOneNamespace =>
        RelatedResources.Append(Case.Bad.Subject).All(resource => resource.Metadata.Namespace == "streaming");

    /// <summary>They are suspended, so that no worker changes them.</summary>
    private IEnumerable<KubeObject> Related =>
        RelatedResources.Select(resource =>
            Edit(ToObject(resource, useWebhook: false), json =>
                json["metadata"]!["annotations"]![MetadataKeys.Suspend] = "true"
            )
        );

    public static KubeObject WithoutStatus(KubeObject resource) => Edit(resource, json => json.Remove("status"));

    /// <summary>
    /// Returns the part of kubectl's report that is known before the write. KC-029 needs the StorageClasses, which
    /// neither <c>plan</c> nor the reconciler reads.
    /// </summary>
    public RuleReport Predictable(RuleReport report) => Case.Id == "KC-029" ? report with { Denials = [] } : report;

    public Revision ToRevision(Commit commit) =>
        RevisionReader.Read(
            commit,
            [ManifestParser.Parse(File, Encoding.UTF8.GetBytes(New.Json.GetRawText()), ManifestLimits.Default)]
        );

    public override string ToString() => Namespace;

    private KubeObject ToObject(Resource resource, bool useWebhook) =>
        Edit(ResourceManifest.Of(resource, useWebhook), json =>
        {
            json["metadata"]!["namespace"] = Namespace;
            if (json["spec"]!["connection"] is not JsonObject connection)
                return;
            if (connection.ContainsKey("url"))
                connection["url"] = $"https://{ClosedPort.Address}/{Namespace}";
            else
                connection["bootstrapServers"] = ClosedPort.Address;
        });

    private static KubeObject Edit(KubeObject resource, Action<JsonObject> edit)
    {
        var json = resource.ToNode();
        edit(json);
        return KubeObject.Of(resource.Key.Type, json);
    }
}
