namespace GitOpsKafka.Core.Planning.Outlines;

/// <summary>What the effects that create, update and replace an object have in common. Immutable.</summary>
/// <param name="Verb"><c>create</c>, <c>update</c> or <c>replace</c>.</param>
internal sealed record ObjectWrite(ObjectKey Key, string Verb, ImmutableArray<FieldDelta> Deltas)
{
    public IEnumerable<string> Paths => Deltas.Select(delta => delta.Path);

    /// <summary>The differences in the pod template, which take effect only in a new pod.</summary>
    public IEnumerable<FieldDelta> TemplateDeltas =>
        Deltas.Where(delta =>
            Key.Type == ResourceType.StatefulSets && delta.Path.StartsWith("spec.template.", StringComparison.Ordinal)
        );

    /// <summary>Returns whether the write changes the field, a part of it, or an object that contains it.</summary>
    public bool Overlaps(string path) => Paths.Any(own => PathText.IsWithin(own, path) || PathText.IsWithin(path, own));

    /// <returns>Null for any other effect.</returns>
    public static ObjectWrite? Of(Effect effect) =>
        effect switch
        {
            Effect.ApplyObject apply => new(apply.Desired.Key, apply.Exists ? "update" : "create", apply.Deltas),
            Effect.ReplaceObject replace => new(replace.Desired.Key, "replace", replace.Deltas),
            _ => null,
        };

    public static IEnumerable<ObjectWrite> In(IEnumerable<Effect> effects) => effects.Select(Of).OfType<ObjectWrite>();
}
