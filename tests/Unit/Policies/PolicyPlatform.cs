using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Policies;

/// <summary>Live resources against which a test reads commits, plans them and submits admission reviews.</summary>
internal sealed class PolicyPlatform
{
    private static readonly Commit Commit = World.Commit with { Time = new(2026, 3, 1, 0, 0, 0, TimeSpan.Zero) };

    public World World { get; } = new();

    /// <summary>Adds live resources that a source has applied.</summary>
    public PolicyPlatform Has(string manifests, string source = "platform")
    {
        foreach (var resource in PolicyManifests.Parse(manifests).Resources)
        {
            World.Has(resource, json =>
            {
                if (source != "platform")
                    json["metadata"]!["labels"]![MetadataKeys.Source] = source;
            });
        }

        return this;
    }

    /// <summary>Reads a commit of the source <c>platform</c> as the reconciler does.</summary>
    public Revision Read(string manifests) =>
        new IncrementalRevisionReader().Read(Commit, [PolicyManifests.Parse(manifests)], World.Observed);

    public Plan Plan(string manifests) => Plan(Read(manifests));

    public Plan Plan(Revision revision)
    {
        Assert.Empty(revision.Errors);
        return Planner.Plan(revision, World.Observed, PlanPolicy.Default);
    }

    public Change ChangeOf(string name, string manifests) =>
        Plan(manifests).Changes.Single(change => change.Key.Name == name);

    /// <summary>Submits a write. The old object is null for a creation, and the new one for a deletion.</summary>
    public ReviewResponse Review(string? old, string? updated, string user = "ada")
    {
        var key = PolicyManifests.Desired(updated ?? old!).Key;
        var operation = (old, updated) switch
        {
            (null, _) => "CREATE",
            (_, null) => "DELETE",
            _ => "UPDATE",
        };
        var review = JsonNode.Parse(Reviews.Review(operation, key.Kind, JsonOf(updated), JsonOf(old)))!;
        review["request"]!["name"] = key.Name;
        review["request"]!["namespace"] = key.Namespace;
        review["request"]!["userInfo"]!["username"] = user;
        return Reviews.Submit(review.ToJsonString(), World.Observed);

        static string JsonOf(string? text) =>
            text is null ? "null" : PolicyManifests.Desired(text).Manifest.Json.GetRawText();
    }
}
