using System.Runtime.InteropServices;
using System.Text.Json;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Reads JSON token by token, and steps over values that are known without looking into them. A copy goes on from where it was made.</summary>
/// <remarks>Whatever reads throws <see cref="JsonException"/> where there is no JSON, and <see cref="InvalidOperationException"/> for text that is not Unicode.</remarks>
internal ref struct JsonStepper(ReadOnlySpan<byte> json)
{
    private readonly ReadOnlySpan<byte> _json = json;
    private Utf8JsonReader _tokens = new(json, new JsonReaderOptions { MaxDepth = AdmissionReviewer.MaximumDepth });
    private int _start;

    /// <summary>In bytes, how much was read: behind the name of a property, where its value begins.</summary>
    public readonly int Position => _start + (int)_tokens.BytesConsumed;

    /// <summary>Goes into the next value, if that is an object.</summary>
    public bool EnterObject() => _json[Position..] is [(byte)'{', ..] && _tokens.Read();

    /// <summary>That of the next property of the object that was entered last; null at its end.</summary>
    public string? ReadName() => _tokens.Read() && _tokens.TokenType == JsonTokenType.PropertyName ? _tokens.GetString() : null;

    /// <summary>The value of a property; empty where it is no string.</summary>
    public string ReadText()
    {
        _tokens.Read();
        _tokens.Skip();
        return _tokens.TokenType == JsonTokenType.String ? _tokens.GetString()! : "";
    }

    /// <summary>The value of a property.</summary>
    public JsonDocument ReadValue() => JsonDocument.ParseValue(ref _tokens);

    /// <summary>To the end of the value of a property.</summary>
    public void Skip() => _tokens.Skip();

    /// <summary>To the end of the value of a property, if it is the known one byte for byte.</summary>
    public bool StepOver(JsonElement known)
    {
        var text = JsonMarshal.GetRawUtf8Value(known);
        var rest = _json[Position..];
        if (!rest.StartsWith(text) || rest[text.Length..] is not [(byte)',' or (byte)'}', ..])
            return false;
        // Any value brings the reader to the same state.
        var other = new Utf8JsonReader("null"u8, isFinalBlock: false, _tokens.CurrentState);
        other.Read();
        _start = Position + text.Length;
        _tokens = new Utf8JsonReader(_json[_start..], isFinalBlock: true, other.CurrentState);
        return true;
    }
}
