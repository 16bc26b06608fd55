using System.Runtime.InteropServices;
using System.Text.Json;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Scans a review once for the objects that are cached. It relies on the API server's field order: the name comes
/// before the objects, and the new object before the old one.
/// </summary>
internal ref struct ReviewScanner(ReadOnlySpan<byte> review, IRelatedResources related)
{
    /// <summary>
    /// The maximum number of bytes after the old object. The request options take about a tenth of this.
    /// </summary>
    private const int MaxTrailerBytes = 4096;

    private readonly ReadOnlySpan<byte> _review = review;
    private JsonCursor _json = new(review);

    /// <summary>The cached live object with the requested name.</summary>
    public CachedResource? Live { get; private set; }

    /// <summary>The new object, or null if <see cref="UpdateReader"/> could not read it.</summary>
    public Resource? New { get; private set; }

    public Range NewRange { get; private set; }

    public Range OldRange { get; private set; }

    /// <returns>Whether the old object equals the cached object.</returns>
    /// <exception cref="JsonException">The review is not valid JSON, or a value does not match its type.</exception>
    /// <exception cref="InvalidOperationException">The review contains invalid Unicode.</exception>
    public bool Scan()
    {
        if (!_json.EnterObject() || !SkipToRequest() || !_json.EnterObject() || !FindNew() || !FindOld())
            return false;
        // If the review had a second request field, the full parser would use that one.
        return !SkipToRequest();
    }

    /// <returns>False if the review ends without a request field.</returns>
    private bool SkipToRequest()
    {
        while (_json.ReadName() is { } field)
        {
            if (field == "request")
                return true;
            _json.Skip();
        }

        return false;
    }

    /// <returns>False if no object with the requested name is cached.</returns>
    private bool FindNew()
    {
        var (kind, @namespace, name) = ("", "", "");
        while (_json.ReadName() is { } field)
        {
            if (field == "object")
                return ResourceKinds.Find(kind) is { } resourceKind
                    && ResourceKey.TryOf(kind, @namespace, name) is { } key
                    && ReadNew(resourceKind, key);
            if (field == "kind")
                kind = ReadKind();
            else if (field == "namespace")
                @namespace = _json.ReadString();
            else if (field == "name")
                name = _json.ReadString();
            else
                _json.Skip();
        }

        return false;
    }

    private string ReadKind()
    {
        if (!_json.EnterObject())
            return _json.ReadString();
        var kind = "";
        while (_json.ReadName() is { } field)
            kind = (field, _json.ReadString()) is ("kind", var text) ? text : kind;
        return kind;
    }

    private bool ReadNew(ResourceKind kind, ResourceKey key)
    {
        if ((Live = related.FindCached(key)) is null || !IsNearEnd(Live.Object.Json))
            return false;
        var start = _json;
        if ((New = UpdateReader.Read(ref _json, kind, Live)) is null)
        {
            _json = start;
            _json.Skip();
        }

        NewRange = start.Position.._json.Position;
        return true;
    }

    /// <summary>
    /// Looks ahead for the cached object near the end of the review. If the watch lags, the old object differs, and
    /// reading the new object against the cached one would be wasted work.
    /// </summary>
    private readonly bool IsNearEnd(JsonElement live)
    {
        var text = JsonMarshal.GetRawUtf8Value(live);
        return _review[Math.Max(0, _review.Length - text.Length - MaxTrailerBytes)..].LastIndexOf(text) >= 0;
    }

    /// <summary>
    /// Finds the old object. The last of duplicate fields wins, so the kind and the objects must not appear again after
    /// it.
    /// </summary>
    private bool FindOld()
    {
        if (_json.ReadName() != "oldObject")
            return false;
        var start = _json.Position;
        if (!_json.SkipIfEqual(Live!.Object.Json))
            return false;
        OldRange = start.._json.Position;
        while (_json.ReadName() is { } field)
        {
            if (field is "kind" or "object" or "oldObject")
                return false;
            _json.Skip();
        }

        return true;
    }
}
