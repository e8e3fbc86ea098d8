spring:
  kafka:
    bootstrap-servers: 127.0.0.1:9092

app:
  topics:
    orders: orderCreated
    coupons: ecommerce.coupon.event.issued.v1
