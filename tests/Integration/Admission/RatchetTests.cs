using System.Diagnostics;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>Tests that stricter rules do not prevent edits to existing resources.</summary>
[Collection(AdmissionCollection.Name)]
public sealed class RatchetTests(AdmissionApiServer server, ITestOutputHelper output)
{
    private static int ObjectCount => Campaign.IsSoak ? 1_000 : 150;

    private static readonly ApplyOptions Author = new("ratchet");

    private static readonly ParallelOptions Parallelism = new() { MaxDegreeOfParallelism = 8 };

    [SkippableFact]
    public async Task Harmless_edits_to_resources_that_violate_rules_are_allowed()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        var campaign = new Campaign("harmless edits");
        var resources = new LegacyResourceGenerator(campaign.Random).Generate(ObjectCount).ToArray();
        await Parallel.ForEachAsync(resources, Parallelism, async (resource, cancellationToken) =>
            await server.Api.ApplyAsync(ResourceManifest.Of(resource, useWebhook: false), Author, cancellationToken)
        );
        var rejections = new ConcurrentBag<string>();

        await Parallel.ForEachAsync(resources, Parallelism, async (resource, cancellationToken) =>
        {
            try
            {
                await server.Api.ApplyAsync(WithHarmlessEdit(resource), Author, cancellationToken);
            }
            catch (KubernetesApiException rejection)
            {
                rejections.Add(rejection.Message);
            }
        });

        var invalidCount = resources.Count(resource =>
            !RuleSet.Validate(new RuleInput(null, resource, NoRelatedResources.Instance)).IsAllowed
        );
        output.WriteLine($"{campaign}  {resources.Length} objects, {invalidCount} of which could not be created today");
        Assert.Empty(rejections);
        Assert.InRange(invalidCount, ObjectCount / 2, ObjectCount);
    }

    /// <summary>
    /// Returns the resource with deletion protection enabled and without the label that bypasses the webhook.
    /// </summary>
    private static KubeObject WithHarmlessEdit(Resource resource) =>
        ResourceManifest.Of(
            resource switch
            {
                KafkaTopic topic => topic with { Spec = topic.Spec with { DeletionProtection = true } },
                KafkaCluster cluster => cluster with { Spec = cluster.Spec with { DeletionProtection = true } },
                _ => throw new UnreachableException(),
            }
        );
}
