using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Schemas;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Reviews of our own: of the example of each kind a create and an update, on a platform that has all of them. They are judged as others are, and nothing is kept of
/// the answers. Thread-safe.
/// </summary>
internal sealed class Rehearsal
{
    private readonly AdmissionReviewer _reviewer;
    private readonly ImmutableArray<ReadOnlySequence<byte>> _reviews;

    /// <param name="logger">Is told only of a preview that fails.</param>
    public Rehearsal(TimeProvider time, ILogger<UpdatePreview> logger)
    {
        var examples = ResourceKinds.All.Select(Example).ToList();
        var observed = ObservedState.Unknown with
        {
            Objects = examples.ToImmutableDictionary(example => example.Key.Type, example => ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(example.Key, example)),
        };
        _reviewer = new AdmissionReviewer(() => new StoredNeighbours(observed), new UpdatePreview(() => observed, logger), time);
        _reviews = [.. examples.SelectMany(example => new[] { Review("CREATE", example, old: null), Review("UPDATE", example, WithoutSettings(example)) })];
    }

    /// <summary>As API servers do: they ask for defaults first, and then for the verdict.</summary>
    /// <returns>Both answers for each review.</returns>
    public ImmutableArray<AdmissionAnswer> Run() => [.. _reviews.SelectMany(review => new[] { AdmissionReviewer.AnswerWithDefaults(review), _reviewer.Answer(review) })];

    private static KubeObject Example(ResourceKind kind) =>
        ManifestParser.Parse($"{kind.Type.Kind}.yaml", Encoding.UTF8.GetBytes(KindExamples.Of(kind)), ManifestLimits.Default).Resources[0].Manifest;

    /// <summary>Where nothing has changed, the preview does not look any further.</summary>
    private static JsonObject WithoutSettings(KubeObject example)
    {
        var json = example.ToNode();
        json["spec"]!.AsObject().Remove("config");
        return json;
    }

    private static ReadOnlySequence<byte> Review(string operation, KubeObject wanted, JsonObject? old)
    {
        var ((group, version, plural, kind), @namespace, name) = wanted.Key;
        return new ReadOnlySequence<byte>(JsonSerializer.SerializeToUtf8Bytes(new JsonObject
        {
            ["apiVersion"] = ReviewParser.ApiVersion,
            ["kind"] = "AdmissionReview",
            ["request"] = new JsonObject
            {
                ["uid"] = "rehearsal",
                ["kind"] = new JsonObject { ["group"] = group, ["version"] = version, ["kind"] = kind },
                ["resource"] = new JsonObject { ["group"] = group, ["version"] = version, ["resource"] = plural },
                ["name"] = name,
                ["namespace"] = @namespace,
                ["operation"] = operation,
                ["userInfo"] = new JsonObject { ["username"] = "rehearsal" },
                ["object"] = wanted.ToNode(),
                ["oldObject"] = old,
            },
        }));
    }
}
