using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated;

public sealed class FieldEditorTests
{
    [Theory]
    [InlineData("secured")]
    [InlineData("external-manage")]
    public void Chained_edits_are_accepted_and_describe_what_they_change(string name)
    {
        var baseline = Baselines.Get(name);
        var random = new Random(1);
        var live = baseline.Manifests;
        foreach (var key in Enumerable.Repeat(baseline.Subjects, 15).SelectMany(keys => keys))
        {
            var (next, edit) = FieldEditor.Propose(live, key, random)!;

            var field = FieldCatalog.Default.Fields.Single(other => other.Kind == key.Kind && other.Path == edit.Path);
            Assert.Equal(EditOutcome.Accepted, EditValidator.Check(live, next).Outcome);
            Assert.Equal(edit.Before, field.Read(live.Get(key))?.ToJsonString());
            Assert.Equal(edit.After, field.Read(next.Get(key))?.ToJsonString());
            Assert.False(JsonNode.DeepEquals(live.Get(key), next.Get(key)));
            live = next;
        }
    }

    [Fact]
    public void Immutable_field_is_never_proposed()
    {
        var baseline = Baselines.Get("single-node");

        var proposed = FieldEditor.Propose(
            baseline.Manifests,
            baseline.SubjectOf("KafkaTopic")!,
            new Random(1),
            field => field.Name == "topicName"
        );

        Assert.Null(proposed);
    }
}
