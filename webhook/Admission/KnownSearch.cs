using System.Runtime.InteropServices;
using System.Text.Json;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>One walk over a review in search of what is known. API servers name an object before they send it, and the new one before the old one.</summary>
internal ref struct KnownSearch(ReadOnlySpan<byte> review, INeighbours neighbours)
{
    /// <summary>In bytes, of what follows the old object: the options of the write take a tenth of it.</summary>
    private const int LongestEnd = 4096;

    private readonly ReadOnlySpan<byte> _review = review;
    private JsonStepper _json = new(review);

    /// <summary>What is stored under the name.</summary>
    public StoredResource? Stored { get; private set; }

    /// <summary>The new object; null where <see cref="UpdateReader"/> gave up.</summary>
    public Resource? New { get; private set; }

    public Range NewPlace { get; private set; }

    public Range OldPlace { get; private set; }

    /// <returns>Whether the old object is the stored one.</returns>
    /// <exception cref="JsonException">The review is no JSON, or a value does not fit its type.</exception>
    /// <exception cref="InvalidOperationException">It holds text that is not Unicode.</exception>
    public bool Run()
    {
        if (!_json.EnterObject() || !SkipToRequest() || !_json.EnterObject() || !FindNew() || !FindOld())
            return false;
        // Of two requests the last would count.
        return !SkipToRequest();
    }

    /// <returns>False when the review has ended without one.</returns>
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

    /// <returns>False when nothing is known under the name.</returns>
    private bool FindNew()
    {
        var (kind, @namespace, name) = ("", "", "");
        while (_json.ReadName() is { } field)
        {
            if (field == "object")
                return ResourceKinds.Find(kind) is { } known && ResourceKey.TryOf(kind, @namespace, name) is { } key && ReadNew(known, key);
            if (field == "kind")
                kind = ReadKind();
            else if (field == "namespace")
                @namespace = _json.ReadText();
            else if (field == "name")
                name = _json.ReadText();
            else
                _json.Skip();
        }

        return false;
    }

    private string ReadKind()
    {
        if (!_json.EnterObject())
            return _json.ReadText();
        var kind = "";
        while (_json.ReadName() is { } field)
            kind = (field, _json.ReadText()) is ("kind", var text) ? text : kind;
        return kind;
    }

    private bool ReadNew(ResourceKind kind, ResourceKey key)
    {
        if ((Stored = neighbours.Stored(key)) is null || !IsNearEnd(Stored.Object.Json))
            return false;
        var start = _json;
        if ((New = UpdateReader.Read(ref _json, kind, Stored)) is null)
        {
            _json = start;
            _json.Skip();
        }

        NewPlace = start.Position.._json.Position;
        return true;
    }

    /// <summary>A look ahead. When the watch lags the old object is another, and the new one would have been read for nothing.</summary>
    private readonly bool IsNearEnd(JsonElement stored)
    {
        var text = JsonMarshal.GetRawUtf8Value(stored);
        return _review[Math.Max(0, _review.Length - text.Length - LongestEnd)..].LastIndexOf(text) >= 0;
    }

    /// <summary>Of equal fields the last counts: nothing may be said anew behind the objects.</summary>
    private bool FindOld()
    {
        if (_json.ReadName() != "oldObject")
            return false;
        var start = _json.Position;
        if (!_json.StepOver(Stored!.Object.Json))
            return false;
        OldPlace = start.._json.Position;
        while (_json.ReadName() is { } field)
        {
            if (field is "kind" or "object" or "oldObject")
                return false;
            _json.Skip();
        }

        return true;
    }
}
