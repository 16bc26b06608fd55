using System.Buffers;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Synthetic reviews for the warm-up: one create and one update for the example of each kind, against a state that
/// contains all examples. They are validated like real reviews, but the responses are not recorded. Thread-safe.
/// </summary>
internal sealed class WarmUpReviews
{
    private readonly AdmissionReviewer _reviewer;
    private readonly ImmutableArray<ReadOnlySequence<byte>> _reviews;

    /// <param name="logger">Logs only preview failures.</param>
    public WarmUpReviews(TimeProvider time, ILogger<UpdatePreview> logger)
    {
        var examples = ResourceKinds.All.Select(Example).ToList();
        var observed = ObservedState.Unknown with
        {
            Objects = examples.ToImmutableDictionary(
                example => example.Key.Type,
                example => ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(example.Key, example)
            ),
        };
        _reviewer = new AdmissionReviewer(
            () => new LiveRelatedResources(observed),
            new UpdatePreview(() => observed, logger),
            time
        );
        _reviews =
        [
            .. examples.SelectMany(example =>
                new[]
                {
                    CreateReview("CREATE", example, old: null),
                    CreateReview("UPDATE", example, WithoutConfig(example)),
                }
            ),
        ];
    }

    /// <summary>Runs each review as the API server does: defaulting first, then validation.</summary>
    /// <returns>Both responses for each review.</returns>
    public ImmutableArray<ReviewResponse> Run() =>
        [
            .. _reviews.SelectMany(review =>
                new[] { AdmissionReviewer.ReviewForDefaults(review), _reviewer.Review(review) }
            ),
        ];

    private static KubeObject Example(ResourceKind kind) =>
        ManifestParser
            .Parse($"{kind.Type.Kind}.yaml", Encoding.UTF8.GetBytes(KindExamples.Of(kind)), ManifestLimits.Default)
            .Resources[0]
            .Manifest;

    /// <summary>
    /// Returns an old object that differs from the example, because the preview exits early if nothing changed.
    /// </summary>
    private static JsonObject WithoutConfig(KubeObject example)
    {
        var json = example.ToNode();
        json["spec"]!.AsObject().Remove("config");
        return json;
    }

    private static ReadOnlySequence<byte> CreateReview(string operation, KubeObject desired, JsonObject? old)
    {
        var ((group, version, plural, kind), @namespace, name) = desired.Key;
        return new ReadOnlySequence<byte>(
            JsonSerializer.SerializeToUtf8Bytes(
                new JsonObject
                {
                    ["apiVersion"] = ReviewParser.ApiVersion,
                    ["kind"] = "AdmissionReview",
                    ["request"] = new JsonObject
                    {
                        ["uid"] = "rehearsal",
                        ["kind"] = new JsonObject
                        {
                            ["group"] = group,
                            ["version"] = version,
                            ["kind"] = kind,
                        },
                        ["resource"] = new JsonObject
                        {
                            ["group"] = group,
                            ["version"] = version,
                            ["resource"] = plural,
                        },
                        ["name"] = name,
                        ["namespace"] = @namespace,
                        ["operation"] = operation,
                        ["userInfo"] = new JsonObject { ["username"] = "rehearsal" },
                        ["object"] = desired.ToNode(),
                        ["oldObject"] = old,
                    },
                }
            )
        );
    }
}
