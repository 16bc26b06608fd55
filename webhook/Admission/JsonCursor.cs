using System.Runtime.InteropServices;
using System.Text.Json;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Reads JSON token by token, and can skip a known value without parsing it. A copy of the struct continues from the
/// position at which it was made.
/// </summary>
/// <remarks>
/// Every read throws <see cref="JsonException"/> for invalid JSON and <see cref="InvalidOperationException"/> for
/// invalid Unicode.
/// </remarks>
internal ref struct JsonCursor(ReadOnlySpan<byte> json)
{
    private readonly ReadOnlySpan<byte> _json = json;
    private Utf8JsonReader _reader = new(json, new JsonReaderOptions { MaxDepth = AdmissionReviewer.MaxJsonDepth });
    private int _start;

    /// <summary>The number of bytes read. After a property name, this is where the property's value starts.</summary>
    public readonly int Position => _start + (int)_reader.BytesConsumed;

    /// <summary>Enters the next value if it is an object.</summary>
    public bool EnterObject() => _json[Position..] is [(byte)'{', ..] && _reader.Read();

    /// <summary>Reads the next property name of the current object, or returns null at the end of the object.</summary>
    public string? ReadName() =>
        _reader.Read() && _reader.TokenType == JsonTokenType.PropertyName ? _reader.GetString() : null;

    /// <summary>Reads a property value. It returns an empty string if the value is not a string.</summary>
    public string ReadString()
    {
        _reader.Read();
        _reader.Skip();
        return _reader.TokenType == JsonTokenType.String ? _reader.GetString()! : "";
    }

    /// <summary>Parses a property value.</summary>
    public JsonDocument ReadValue() => JsonDocument.ParseValue(ref _reader);

    /// <summary>Skips a property value.</summary>
    public void Skip() => _reader.Skip();

    /// <summary>Skips a property value if its bytes equal those of the given value.</summary>
    public bool SkipIfEqual(JsonElement expected)
    {
        var text = JsonMarshal.GetRawUtf8Value(expected);
        var rest = _json[Position..];
        if (!rest.StartsWith(text) || rest[text.Length..] is not [(byte)',' or (byte)'}', ..])
            return false;
        // Any value leaves the reader in the same state, so read a null instead.
        var stateReader = new Utf8JsonReader("null"u8, isFinalBlock: false, _reader.CurrentState);
        stateReader.Read();
        _start = Position + text.Length;
        _reader = new Utf8JsonReader(_json[_start..], isFinalBlock: true, stateReader.CurrentState);
        return true;
    }
}
