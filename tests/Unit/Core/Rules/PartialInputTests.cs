using GitOpsKafka.Tests.Unit.Core.Schemas;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>
/// The rules also run on manifests that violate the schema, so that the author sees all problems together. They must
/// therefore handle every resource that can be deserialized.
/// </summary>
public sealed class PartialInputTests
{
    private static readonly string[] ReplacementValues = ["null", "[]", "[null]", "{}", "\"\"", "0", "-1", "true"];

    public static TheoryData<string> Kinds => AllKinds.Names;

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Rules_validate_any_resource_that_can_be_deserialized(string name)
    {
        var (kind, valid, related) = (ResourceKinds.Get(name), Examples.Of(name), Examples.All(isComplete: true));

        foreach (
            var partial in InvalidVariants(Examples.Json(name))
                .Select(json => ResourceJson.TryRead(kind, json, out _))
                .OfType<Resource>()
        )
        {
            RuleInput[] inputs =
            [
                new(null, partial, related),
                new(valid, partial, related),
                new(partial, valid, related),
                new(partial, null, related),
            ];
            Assert.All(inputs.SelectMany(input => RuleSet.Validate(input).Violations), violation =>
                Assert.NotEmpty(violation.ToString())
            );
        }
    }

    /// <summary>
    /// Returns variants of the manifest in which each spec field in turn is removed or replaced with another value.
    /// </summary>
    private static IEnumerable<JsonElement> InvalidVariants(JsonElement manifest)
    {
        var root = JsonNode.Parse(manifest.GetRawText())!;
        foreach (var (parent, name) in Fields(root["spec"]).ToList())
        {
            var value = parent[name];
            parent.Remove(name);
            yield return JsonSerializer.SerializeToElement(root);
            foreach (var replacement in ReplacementValues)
            {
                parent[name] = JsonNode.Parse(replacement);
                yield return JsonSerializer.SerializeToElement(root);
            }

            parent[name] = value;
        }
    }

    /// <summary>Returns every field at any depth, together with the object that contains it.</summary>
    internal static IEnumerable<(JsonObject Parent, string Name)> Fields(JsonNode? node) =>
        node switch
        {
            JsonObject map => map.SelectMany(entry => Fields(entry.Value).Prepend((map, entry.Key))),
            JsonArray list => list.SelectMany(Fields),
            _ => [],
        };
}
