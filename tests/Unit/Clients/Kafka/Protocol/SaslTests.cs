using System.Security.Authentication;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>
/// Checks SASL authentication against the examples of RFC 7677, and byte by byte against
/// https://kafka.apache.org/protocol#sasl_handshake.
/// </summary>
public sealed class SaslTests
{
    private const string Nonce = "rOprNGfwEbeRWgbNEkqO";
    private const string Challenge = $"r={Nonce}%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";
    private const string FinalMessagePrefix = $"c=biws,r={Nonce}%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=";

    /// <summary>
    /// The SHA-512 case was computed with Python's hashlib and hmac from the inputs that the RFC gives for SHA-256.
    /// </summary>
    [Theory]
    [InlineData(
        "SHA256",
        "dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
        "6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="
    )]
    [InlineData(
        "SHA512",
        "gMGXRcevScNtxZ6/8lQYpGtnsNAc3mGcmNomv+xnoOMw+3R2xNJdMNnzMlTN8PPC6wdp6dybEmDYXYTxwnYPJQ==",
        "ZQnYEgWQMFmmsM8aQMF0nDDCy/AgCzkwk8CmMZYcMg0vSVlKDanekLtifDSeVGT4+5ZxXnJq199RVG2rR7N7Zw=="
    )]
    public void Client_and_server_prove_that_they_know_the_password(string hash, string proof, string signature)
    {
        var scram = new ScramClient(new HashAlgorithmName(hash), "user", "pencil", Nonce);

        Assert.Equal($"n,,n=user,r={Nonce}", scram.ClientFirstMessage);
        Assert.Equal(FinalMessagePrefix + proof, scram.CreateClientFinalMessage(Challenge));
        scram.Verify("v=" + signature);
        Assert.Throws<AuthenticationException>(() => scram.Verify("v=" + proof));
    }

    [Fact]
    public void Commas_and_equals_signs_in_the_user_name_are_escaped() =>
        Assert.Equal(
            "n,,n=a=2Cb=3Dc,r=n",
            new ScramClient(HashAlgorithmName.SHA512, "a,b=c", "p", "n").ClientFirstMessage
        );

    [Theory]
    [InlineData("r=somebody,s=W22Z,i=4096")]
    [InlineData($"r={Nonce},s=W22Z,i=4096")]
    [InlineData($"r={Nonce}x,s=W22Z,i=4095")]
    [InlineData($"r={Nonce}x,s=W22Z,i=16385")]
    [InlineData($"r={Nonce}x,s=W22Z,i=many")]
    public void Client_sends_no_proof_for_an_invalid_nonce_or_iteration_count(string challenge) =>
        Assert.Throws<AuthenticationException>(() => Scram().CreateClientFinalMessage(challenge));

    [Theory]
    [InlineData("")]
    [InlineData("e=other-error")]
    [InlineData($"r={Nonce}x,s=W22Z")]
    [InlineData($"r={Nonce}x,s=!,i=4096")]
    public void Malformed_challenge_throws(string challenge) =>
        Assert.Throws<IOException>(() => Scram().CreateClientFinalMessage(challenge));

    [Fact]
    public void Server_signature_before_the_client_proof_is_rejected() =>
        Assert.Throws<AuthenticationException>(() => Scram().Verify("v="));

    [Fact]
    public void Handshake_and_authenticate_messages_match_the_protocol()
    {
        Assert.Equal(
            RemoveSpaces("0000001c 0011 0001 00000000 000b 6769746f70736b61666b61 0005 504c41494e"),
            Convert.ToHexStringLower(SaslMessage.Handshake("PLAIN"))
        );
        Assert.Equal(
            RemoveSpaces("0000001b 0024 0002 00000000 000b 6769746f70736b61666b61 00 04 616263 00"),
            Convert.ToHexStringLower(SaslMessage.Authenticate("abc"u8))
        );
        SaslMessage.ReadHandshake("PLAIN", Bytes("00000000 0000 00000001 0005 504c41494e"));
        Assert.Equal(
            "abc"u8.ToArray(),
            SaslMessage.ReadAuthenticate(Bytes("00000000 00 0000 00 04 616263 0000000000000000 00")).Message
        );
        Assert.Throws<IOException>(() => SaslMessage.ReadAuthenticate(Bytes("00000000 00 0000 00 04 6162")));
        Assert.Throws<IOException>(() => SaslMessage.ReadHandshake("PLAIN", Bytes("00000000 00")));
    }

    [Theory]
    [InlineData("00000000 0021 00000000", "", "UnsupportedSaslMechanism: PLAIN", 33)]
    [InlineData(
        "00000000 0000 00000000",
        "00000000 00 003a 03 6e6f 01 0000000000000000 00",
        "SaslAuthenticationFailed: no",
        58
    )]
    public async Task Authentication_failure_is_retriable_and_does_not_expose_the_password(
        string handshake,
        string authenticate,
        string message,
        int code
    )
    {
        await using var broker = new ScriptedBroker(7, (key, _) => key == 17 ? handshake : authenticate);
        var calls = new BrokerCalls(
            new ClientSecurity(new ResolvedConnection("", Sasl: Login(SaslSettings.Plain)), TimeProvider.System),
            TimeSpan.FromSeconds(1)
        );

        var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
            calls.RequestAsync(broker.View, UnregisterMessage.Create(1), default)
        );

        Assert.Equal(($"unregister broker 1: broker 7: {message}", false), (failure.Message, failure.IsRejection));
        Assert.Equal(code, failure.Code);
        Assert.DoesNotContain("pencil", failure.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Credentials_do_not_print_the_password() =>
        Assert.Equal("SCRAM-SHA-512", Login(SaslSettings.ScramSha512).ToString());

    private static SaslSettings.UserPassword Login(string mechanism) =>
        new(mechanism, "anna", new SensitiveText("pencil"));

    private static ScramClient Scram() => new(HashAlgorithmName.SHA256, "user", "pencil", Nonce);

    private static string RemoveSpaces(string hex) => hex.Replace(" ", "", StringComparison.Ordinal);

    private static byte[] Bytes(string hex) => Convert.FromHexString(RemoveSpaces(hex));
}
