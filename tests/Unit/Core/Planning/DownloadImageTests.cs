using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests which image the planner keeps for the download container.</summary>
public sealed class DownloadImageTests
{
    private const string Kept = "gitopskafka:1";
    private const string Mirrored = "mirror.example.com/gitopskafka:1";
    private const string Started = """ "imageID": "sha256:1", "state": {"terminated": {"exitCode": 0} } """;
    private const string Waiting = """ "imageID": "", "state": {"waiting": {"reason": "PodInitializing"} } """;
    private const string Failing = """ "imageID": "", "state": {"waiting": {"reason": "ImagePullBackOff"} } """;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Image_that_admission_has_rewritten_is_not_written_back(bool isReverted)
    {
        var live = StatefulSet(Mirrored, Kept, hash: isReverted ? "b" : "a");

        var difference = Compare(ObservedState.Unknown.With(live).With(Pod(0, "new", Started)));

        var container = difference.Desired.At("spec", "template", "spec", "initContainers").Items().Single();
        Assert.Equal(Kept, container.Text("image"));
        Assert.Equal(isReverted, difference.MustApply);
    }

    [Theory]
    [InlineData("new", Failing, Waiting, true)]
    [InlineData("new", Failing, Started, false)]
    [InlineData("new", Waiting, Waiting, false)]
    [InlineData("old", Failing, Waiting, false)]
    public void Image_is_replaced_if_a_current_pod_cannot_pull_it_and_no_pod_has_started_it(
        string revision,
        string first,
        string second,
        bool isReplaced
    )
    {
        var observed = ObservedState.Unknown.With(StatefulSet(Kept, Kept));

        var difference = Compare(observed.With(Pod(0, revision, first)).With(Pod(1, "new", second)));

        Assert.Equal(isReplaced, DownloadImage.IsUnresolved(difference.Desired));
        Assert.Equal(isReplaced, difference.MustApply);
    }

    [Theory]
    [InlineData(Kept, false)]
    [InlineData("gitopskafka:2", true)]
    public void Unavailable_image_is_written_only_if_the_worker_has_another_one(string workerImage, bool isWritten)
    {
        var observed = ObservedState.Unknown.With(StatefulSet(Kept, Kept)).With(Pod(0, "new", Failing));

        Assert.True(DownloadImage.NeedsWorkerImage(observed));
        Assert.Equal(isWritten, Compare(observed with { WorkerImageName = workerImage }).MustApply);
    }

    [Fact]
    public void Corrected_image_is_kept_while_a_pod_still_has_the_unavailable_one()
    {
        var live = StatefulSet("gitopskafka:2", "gitopskafka:2");

        Assert.False(Compare(ObservedState.Unknown.With(live).With(Pod(0, "new", Failing))).MustApply);
    }

    private static ChildDifference Compare(ObservedState observed)
    {
        var rendered = StatefulSet(DownloadContainer.UnresolvedImage, DownloadContainer.UnresolvedImage);
        return ChildDifference.Of(rendered, observed, detection: null);
    }

    private static KubeObject StatefulSet(string image, string written, string hash = "a")
    {
        var json = $$"""
            {"metadata": {"name": "orders", "namespace": "streaming"},
             "spec": {"replicas": 2, "template": {
               "metadata": {"annotations": {"{{NodeAnnotations.ConfigHash}}": "{{hash}}"} },
               "spec": {{PodSpec(image, written)}} } },
             "status": {"updateRevision": "new"} }
            """;
        return KubeObject.Of(ResourceType.StatefulSets, JsonElement.Parse(json));
    }

    private static KubeObject Pod(int ordinal, string revision, string status)
    {
        var json = $$"""
            {"metadata": {"name": "orders-{{ordinal}}", "namespace": "streaming",
               "labels": {"{{StatefulSetMembers.RevisionLabel}}": "{{revision}}"},
               "annotations": {"{{NodeAnnotations.ConfigHash}}": "a"} },
             "spec": {{PodSpec(Mirrored, Kept)}},
             "status": {"initContainerStatuses": [{"name": "{{DownloadContainer.Name}}", {{status}} }] } }
            """;
        return KubeObject.Of(ResourceType.Pods, JsonElement.Parse(json));
    }

    private static string PodSpec(string image, string written) =>
        $$"""
            {"initContainers": [{"name": "{{DownloadContainer.Name}}", "image": "{{image}}",
              "env": [{"name": "{{DownloadContainer.ImageVariable}}", "value": "{{written}}"}] }] }
            """;
}
