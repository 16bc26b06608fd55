namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>
/// A set of fields of one object, stored as a tree. Its steps use the <c>fieldsV1</c> notation: <c>f:spec</c>,
/// <c>k:{"name":"kafka"}</c>, <c>v:"x"</c>. A set is modified only while it is being built. Source:
/// https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/object-meta/#ObjectMeta (FieldsV1).
/// </summary>
internal sealed class FieldSet
{
    private readonly SortedDictionary<string, FieldSet> _children = new(StringComparer.Ordinal);

    /// <summary>Whether this node itself is in the set, and not only the fields below it.</summary>
    public bool IsMember { get; private set; }

    public bool IsEmpty => !IsMember && _children.Count == 0;

    public IEnumerable<KeyValuePair<string, FieldSet>> Children => _children;

    public FieldSet? this[string step] => _children.GetValueOrDefault(step);

    /// <summary>Parses the output of <see cref="Write"/>.</summary>
    public static FieldSet Read(JsonObject json)
    {
        var set = new FieldSet { IsMember = json.Count == 0 || json.ContainsKey(".") };
        foreach (var (step, child) in json.Where(child => child.Key != "."))
            set.Put(step, Read(child!.AsObject()));
        return set;
    }

    public void MarkAsMember() => IsMember = true;

    public void Put(string step, FieldSet child)
    {
        if (!child.IsEmpty)
            _children[step] = child;
    }

    public FieldSet Union(FieldSet other)
    {
        var union = new FieldSet { IsMember = IsMember || other.IsMember };
        foreach (var (step, child) in _children)
            union.Put(step, other[step] is { } otherChild ? child.Union(otherChild) : child);
        foreach (var (step, child) in other._children.Where(child => !_children.ContainsKey(child.Key)))
            union.Put(step, child);
        return union;
    }

    public FieldSet Except(FieldSet other)
    {
        var rest = new FieldSet { IsMember = IsMember && !other.IsMember };
        foreach (var (step, child) in _children)
            rest.Put(step, other[step] is { } otherChild ? child.Except(otherChild) : child);
        return rest;
    }

    public FieldSet Intersect(FieldSet other)
    {
        var common = new FieldSet { IsMember = IsMember && other.IsMember };
        foreach (var (step, child) in _children)
        {
            if (other[step] is { } otherChild)
                common.Put(step, child.Intersect(otherChild));
        }

        return common;
    }

    public bool SetEquals(FieldSet other) =>
        IsMember == other.IsMember
        && _children.Count == other._children.Count
        && _children.All(child => other[child.Key] is { } otherChild && child.Value.SetEquals(otherChild));

    /// <summary>
    /// Returns the members as the API server formats them in conflicts: <c>.spec.containers[name="kafka"].image</c>.
    /// </summary>
    public IEnumerable<string> Paths() => Paths("");

    public JsonObject Write()
    {
        var json = new JsonObject();
        if (IsMember && _children.Count > 0)
            json["."] = new JsonObject();
        foreach (var (step, child) in _children)
            json[step] = child.Write();
        return json;
    }

    private IEnumerable<string> Paths(string prefix)
    {
        if (IsMember)
            yield return prefix;
        foreach (var (step, child) in _children)
        {
            foreach (var path in child.Paths(prefix + FormatStep(step)))
                yield return path;
        }
    }

    private static string FormatStep(string step) =>
        step[..2] switch
        {
            "f:" => "." + step[2..],
            "k:" =>
                $"[{string.Join(',', JsonNode.Parse(step[2..])!.AsObject().Select(key => $"{key.Key}={key.Value!.ToJsonString(JsonSerializerOptions.Default)}"))}]",
            _ => $"[={step[2..]}]",
        };
}
