using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Finds what an apply removes from those lists of our own kinds that it replaces as a whole, such as the host of one
/// ACL. The managed fields do not name the parts of such a list, so <see cref="ReleasedFields"/> cannot find them. The
/// schema shows which live values are only defaults. Pure.
/// </summary>
internal static class AtomicLists
{
    /// <summary>Returns the removals. A list without keys is reported as a whole.</summary>
    public static IEnumerable<FieldDelta> RemovalsOf(KubeObject desired, KubeObject resource) =>
        FindInLists(
            new Value(
                "spec",
                KindSchema.Of(ResourceKinds.Get(resource.Key.Type.Kind)).Spec,
                FieldContext.Spec,
                JsonFields.Find(desired.Json, "spec"u8),
                JsonFields.Find(resource.Json, "spec"u8)
            )
        );

    /// <summary>Descends through the values that an apply merges.</summary>
    private static IEnumerable<FieldDelta> FindInLists(Value value)
    {
        if (value.Desired.IsMissing() || value.Live.IsMissing() || JsonElement.DeepEquals(value.Desired, value.Live))
            return [];
        if (value.Live.ValueKind != JsonValueKind.Array)
            return value.Fields().SelectMany(FindInLists);
        if (value.Schema is SchemaNode.List { Key: { } key })
            return value.Entries(key).SelectMany(FindInLists);
        return FindOmitted(value);
    }

    /// <summary>Returns the parts that only the live value has.</summary>
    private static IEnumerable<FieldDelta> FindOmitted(Value value)
    {
        if (value.Live.IsEmpty())
            return [];
        if (value.Live.ValueKind == JsonValueKind.Object)
            return value.Fields().SelectMany(FindOmitted);
        if (value.Schema is SchemaNode.List { Key: { } key })
            return value
                .Entries(key)
                .SelectMany(entry => entry.Desired.IsMissing() ? [entry.Delta] : FindOmitted(entry));
        return value.Desired.IsMissing() || value.Items().SelectMany(FindOmitted).Any() ? [value.Delta] : [];
    }

    /// <summary>The desired and the live value at one path.</summary>
    /// <param name="Schema">Null inside a value whose fields the CRD does not declare.</param>
    private sealed record Value(
        string Path,
        SchemaNode? Schema,
        FieldContext Context,
        JsonElement Desired,
        JsonElement Live
    )
    {
        public FieldDelta Delta => new(Path, Live, Desired.IsMissing() ? null : Desired);

        private SchemaNode? ItemSchema => (Schema as SchemaNode.List)?.Items;

        /// <summary>Returns the live fields, except those that have their default.</summary>
        public IEnumerable<Value> Fields()
        {
            if (Live.ValueKind != JsonValueKind.Object)
                yield break;
            foreach (var field in Live.EnumerateObject())
            {
                var property = (Schema as SchemaNode.Object)?.Find(field.Name);
                if (property?.Default is { } defaultValue && JsonElement.DeepEquals(defaultValue, field.Value))
                    continue;
                var name = Encoding.UTF8.GetBytes(field.Name);
                yield return new Value(
                    Path + PathText.Field(Context, name),
                    property?.Node ?? (Schema as SchemaNode.Map)?.Values,
                    Context.Enter(name, isOwnKind: true),
                    JsonFields.Find(Desired, name),
                    field.Value
                );
            }
        }

        /// <summary>Returns the live entries of a keyed list.</summary>
        public IEnumerable<Value> Entries(string key)
        {
            ImmutableArray<MergeKey> keys = [new MergeKey(key)];
            return Enumerate(Live)
                .Select(entry => new Value(
                    Path + PathText.Entry(entry, keys),
                    ItemSchema,
                    Context,
                    JsonFields.FindEntry(Desired, entry, keys),
                    entry
                ));
        }

        /// <summary>Pairs the items of a list without keys by their position.</summary>
        public IEnumerable<Value> Items() =>
            Enumerate(Desired)
                .Zip(Enumerate(Live), (desired, live) => new Value(Path, ItemSchema, Context, desired, live));

        private static JsonElement[] Enumerate(JsonElement list) =>
            list.ValueKind == JsonValueKind.Array ? [.. list.EnumerateArray()] : [];
    }
}
