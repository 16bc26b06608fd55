using System.Text.Json;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using static GitOpsKafka.Tests.Unit.Adapters.Kubernetes.Json;

namespace GitOpsKafka.Tests.Unit.Adapters.Kubernetes;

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
    public void Resource_loses_only_the_entries_of_its_status(string entries, string expected) =>
        Assert.Equal(Text(expected), Copy(Topics, entries).Json.GetRawText());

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
