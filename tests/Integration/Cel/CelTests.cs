using System.Text.RegularExpressions;
using CsCheck;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Tests.Integration.Cel;

/// <summary>Tests what the CEL constraints in the CRDs reject without the webhook.</summary>
public sealed partial class CelTests(ITestOutputHelper output)
{
    private const int WriteCount = 2_000;

    private static readonly CancellationToken None = CancellationToken.None;

    internal static readonly string[] Crds =
    [
        .. CrdFiles
            .All()
            .Where(file => file.Path.StartsWith("manifests/crds/", StringComparison.Ordinal))
            .Select(file => file.Text),
    ];

    internal static readonly string Policies = CrdFiles
        .All()
        .Single(file => file.Path == "manifests/install/policies.yaml")
        .Text;

    private static readonly HashSet<string> SchemaRuleIds =
    [
        .. ResourceKinds.All.SelectMany(kind => SchemaRuleIdsOf(kind.Type.Kind)),
    ];

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Crd_constraints_reject_the_same_writes_as_the_rules_with_the_same_messages()
    {
        await using var server = await CelServer.StartAsync(Crds);
        foreach (
            var resource in (Resource[])
                [.. ResourceWrite.LiveTopics, ResourceWrite.LiveUser, .. ServiceWrites.LiveResources]
        )
            await server.CreateAsync(resource);
        var (rejected, rejectionsByRule) = (0, new ConcurrentDictionary<string, int>());

        await Gen.OneOf(ResourceWrite.Any, ServiceWrites.Any)
            .SampleAsync(
                async write =>
                {
                    var input = new RuleInput(write.Old, write.New, NoRelatedResources.Instance);
                    var causes = await server.DryRunAsync(input);
                    Violation[] violations =
                    [
                        .. RuleSet.Validate(input).Denials.Where(violation => SchemaRuleIds.Contains(violation.RuleId)),
                    ];
                    AssertSameRejections(violations, causes);
                    Interlocked.Add(ref rejected, causes is null ? 0 : 1);
                    foreach (var violation in violations)
                        rejectionsByRule.AddOrUpdate(violation.RuleId, 1, (_, count) => count + 1);
                },
                iter: WriteCount
            );

        output.WriteLine(
            $"{WriteCount} writes, of which the server and the rules rejected {rejected} with the same messages:"
        );
        output.WriteLine(
            string.Join(
                ", ",
                rejectionsByRule
                    .OrderBy(rule => rule.Key, StringComparer.Ordinal)
                    .Select(rule => $"{rule.Key} {rule.Value}")
            )
        );
        Assert.InRange(rejected, 1, WriteCount - 1);
        Assert.Empty(SchemaRuleIds.Except(rejectionsByRule.Keys));
    }

    /// <summary>
    /// The estimated CEL costs must stay well below their limits, because size limits may grow and other servers may
    /// estimate differently.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Crds_are_accepted_with_doubled_size_limits()
    {
        var doubled = Crds.Select(text =>
                SizeLimitPattern()
                    .Replace(text, match =>
                        $"{match.Groups["name"].Value}: {2 * long.Parse(match.Groups["value"].Value)}"
                    )
            )
            .ToArray();
        Assert.NotEqual(Crds, doubled);
        output.WriteLine($"{Crds.Length} CRDs with {Crds.Sum(text => SizeLimitPattern().Count(text))} size limits");

        await using var server = await CelServer.StartAsync(doubled);
    }

    /// <summary>
    /// A server that does not know a field of a constraint accepts the other fields, and then checks less than the
    /// manifest specifies.
    /// </summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Server_drops_no_field_of_the_crds_and_policies()
    {
        string[] files = [.. Crds, Policies];
        await using var server = await CelServer.StartAsync(files);

        var manifests = string.Join("---\n", files);

        var desired = ParseObjects(
            await server.Kubectl.RunAsync(
                manifests,
                None,
                "create",
                "--dry-run=client",
                "--validate=false",
                "-o",
                "json",
                "-f",
                "-"
            )
        );
        var live = ParseObjects(await server.Kubectl.RunAsync(manifests, None, "get", "-o", "json", "-f", "-"));

        Assert.Equal(files.Sum(file => file.Split("\n---\n").Length), desired.Count);
        Assert.Equal(desired.Select(manifest => manifest.Key), live.Select(manifest => manifest.Key));
        Assert.All(desired.Zip(live), pair =>
            Assert.Empty(ObjectDiff.Between(pair.First, pair.Second, MetadataKeys.FieldManager))
        );
    }

    /// <summary>Returns the ids of the rules that the schema of a kind expresses in CEL.</summary>
    private static IEnumerable<string> SchemaRuleIdsOf(string kind) =>
        RuleSet.Of(kind).Where(rule => !rule.SchemaConstraints.IsEmpty).Select(rule => rule.Info.Id);

    /// <summary>Reads one JSON value per object from <c>kubectl create</c>, or a list from <c>kubectl get</c>.</summary>
    private static List<KubeObject> ParseObjects(ToolRun run)
    {
        var reader = new Utf8JsonReader(
            Encoding.UTF8.GetBytes(run.EnsureSuccess().Output),
            new JsonReaderOptions { AllowMultipleValues = true }
        );
        var objects = new List<KubeObject>();
        while (reader.Read())
        {
            var json = JsonElement.ParseValue(ref reader);
            if (json.TryGetProperty("items", out var items))
                objects.AddRange(items.EnumerateArray().Select(ToObject));
            else
                objects.Add(ToObject(json));
        }

        return objects;
    }

    private static KubeObject ToObject(JsonElement json)
    {
        var group = json.GetProperty("apiVersion").GetString()!.Split('/')[0];
        return KubeObject.Of(new ResourceType(group, "v1", "", json.GetProperty("kind").GetString()!), json);
    }

    private static void AssertSameRejections(Violation[] violations, IReadOnlyList<StatusCause>? causes)
    {
        Assert.Equal(violations.Length > 0, causes is not null);
        var ruleCauses = (causes ?? [])
            .Where(cause => SchemaRuleIds.Any(id => cause.Message.EndsWith($"[{id}]", StringComparison.Ordinal)))
            .ToArray();
        Assert.All(violations, violation => Assert.Contains(ruleCauses, cause => cause.Matches(violation)));
        Assert.All(ruleCauses, cause => Assert.Contains(violations, cause.Matches));
    }

    [GeneratedRegex(@"(?<name>maxItems|maxLength|maxProperties): (?<value>\d+)")]
    private static partial Regex SizeLimitPattern();
}
