using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using static GitOpsKafka.Tests.Unit.Clients.Kubernetes.Json;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class ListedObjectsTests
{
    private const string SpecEntry = """{"manager":"kubectl","fieldsV1":{"f:spec":{"f:partitions":{}}}}""";

    private const string StatusEntry =
        """{"manager":"gitopskafka-status","subresource":"status","fieldsV1":{"f:status":{}}}""";

    private const string MixedEntry =
        """{"manager":"other","subresource":"status","fieldsV1":{"f:metadata":{},"f:status":{}}}""";

    [Theory]
    [InlineData($"[{StatusEntry}]", "[]")]
    [InlineData($"[{SpecEntry},{StatusEntry}]", $"[{SpecEntry}]")]
    [InlineData($"[ {StatusEntry} , {SpecEntry}, {StatusEntry}, {MixedEntry} ]", $"[{SpecEntry},{MixedEntry}]")]
    [InlineData($"[{MixedEntry},null]", $"[{MixedEntry},null]")]
    [InlineData("null", "null")]
    public void Resource_loses_only_the_entries_of_its_status(string entries, string expected)
    {
        Assert.Equal(Text(expected), Copy(ResourceKinds.Clusters, entries).Json.GetRawText());
        Assert.Equal(JsonNode.Parse(Text(expected)), Copy(Topics, entries).ToNode(), JsonNode.DeepEquals);
    }

    [Fact]
    public void Topics_share_their_owners_and_keep_their_own_times()
    {
        var first = Copy(Topics, $"[{Entry("gitopskafka", "10:00")},{Entry("kubectl", "10:01")}]");
        var second = Copy(Topics, $"[{Entry("gitopskafka", "10:03")},{Entry("kubectl", "10:02")}]");
        var third = Copy(Topics, $"[{Entry("gitopskafka", "10:03")},{Entry("helm", "10:02")}]");

        Assert.Equal(first.At("metadata", "managedFields"), second.At("metadata", "managedFields"));
        Assert.Equal(["gitopskafka", "helm"], ManagedFields.Of(third).Select(entry => entry.Text("manager")));
        Assert.Equal(
            new DateTimeOffset(2027, 1, 5, 10, 1, 0, TimeSpan.Zero),
            FieldOwners.LastWriteTime(first, "spec.partitions")
        );
        Assert.Equal(
            new DateTimeOffset(2027, 1, 5, 10, 3, 0, TimeSpan.Zero),
            FieldOwners.LastWriteTime(second, "spec.partitions")
        );

        static string Entry(string manager, string time) =>
            SpecEntry.Replace(
                "\"kubectl\"",
                $"\"{manager}\",\"time\":\"2027-01-05T{time}:00Z\"",
                StringComparison.Ordinal
            );
    }

    [Fact]
    public void Generated_object_keeps_all_entries() =>
        Assert.Equal(Text($"[{StatusEntry}]"), Copy(ResourceType.StatefulSets, $"[{StatusEntry}]").Json.GetRawText());

    /// <summary>Copies the object from the middle of a document, and disposes of that document.</summary>
    private static KubeObject Copy(ResourceType type, string entries)
    {
        using var document = JsonDocument.Parse($"[0,{Text(entries)},1]");
        return ListedObjects.Copy(type, document.RootElement[1]);
    }

    private static string Text(string entries) =>
        $$"""{"metadata":{"name":"orders","managedFields":{{entries}},"uid":"1"},"spec":{"note":"€ ]"},"status":1}""";
}
